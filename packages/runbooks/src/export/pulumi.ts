import { say } from '../say.ts'
import {
  isReference,
  providerResourcesOf,
  type ProviderArguments,
  type ProviderResource,
  type ProviderValue,
} from './bpg.ts'
import type { ExportInput, ExportResult } from './common.ts'
import { declaredStateOf } from './desired-state.ts'
import { commonNotes, providerNotes } from './notes.ts'

/**
 * Exports a plan as a program for Pulumi's provider `@muhlba91/pulumi-proxmoxve`, which reads PVE's address from its
 * own variables.
 */
export function toPulumi({ title, steps, translate, configs }: ExportInput): ExportResult {
  const lasting = declaredStateOf(steps)
  const resources = lasting && providerResourcesOf(lasting, configs)
  if (!lasting || !resources) return { text: null, notes: [say('export.state-cannot')] }
  const { images, vms, secrets } = resources
  const lines = [
    `// ${translate(title).replaceAll(/[\p{Cc}\u2028\u2029]+/gu, ' ')}`,
    "import * as proxmox from '@muhlba91/pulumi-proxmoxve'",
    ...(secrets.length > 0
      ? ["import * as pulumi from '@pulumi/pulumi'", '', 'const config = new pulumi.Config()']
      : []),
    '',
    ...images.map((image) => `const image_${image.name} = ${create('download.File', image)}`),
    ...vms.map((vm) => create('VmLegacy', vm)),
  ]
  return { text: `${lines.join('\n')}\n`, notes: [...commonNotes(steps), ...providerNotes(lasting)] }
}

const create = (kind: string, { name, arguments: given }: ProviderResource): string =>
  `new proxmox.${kind}(${JSON.stringify(name)}, ${inObject(given, '')})\n`

function valueIn(value: ProviderValue, indent: string): string {
  if (typeof value !== 'object') return JSON.stringify(value)
  if (isList(value)) return `[${value.map((item) => valueIn(item, indent)).join(', ')}]`
  if (!isReference(value)) return inObject(value, indent)
  return 'secret' in value
    ? `config.requireSecret(${JSON.stringify(value.secret.toLowerCase())})`
    : `image_${value.image}.id`
}
const isList = (value: object): value is readonly ProviderValue[] => Array.isArray(value)

function inObject(given: ProviderArguments, indent: string): string {
  const inner = `${indent}  `
  const lines = Object.entries(given).flatMap(([name, value]) =>
    value === undefined ? [] : [`${inner}${name}: ${valueIn(value, inner)},`],
  )
  return lines.length === 0 ? '{}' : ['{', ...lines, `${indent}}`].join('\n')
}
