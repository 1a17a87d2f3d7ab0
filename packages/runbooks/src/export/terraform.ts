import type { RunbookId } from '@steward/contracts'
import * as z from 'zod'
import { say } from '../say.ts'
import {
  providerCpuBlock,
  isReference,
  providerMemoryBlock,
  providerResourcesOf,
  type ProviderArguments,
  type ProviderValue,
} from './bpg.ts'
import { commentLine, isPveAct, formatPlannedText, type ExportInput, type ExportResult } from './common.ts'
import { declaredStateOf } from './desired-state.ts'
import { commonNotes, providerNotes } from './notes.ts'

const Power = z.object({ vmid: z.number(), action: z.string() })

/**
 * Exports the attributes of an existing `proxmox_virtual_environment_vm` (bpg/proxmox) that a plan sets. Terraform
 * describes a state, not actions, so only plans that end in a permanent state can be exported.
 */
export function toTerraform(plan: ExportInput): ExportResult {
  return newResources(plan) ?? partOfResource(plan)
}

/** Everything that a plan creates, complete enough for `terraform apply`. */
function newResources({ title, steps, translate, configs }: ExportInput): ExportResult | null {
  const lasting = declaredStateOf(steps)
  const resources = lasting && providerResourcesOf(lasting, configs)
  if (!lasting || !resources) return null
  const { images, vms, secrets } = resources
  const printBlock = (head: string, given: ProviderArguments) => [`${head} {`, ...bodyOf(given, '  '), '}', '']
  const lines = [
    commentLine(translate(title)),
    'terraform {',
    '  required_providers {',
    '    proxmox = {',
    '      source  = "bpg/proxmox"',
    '      version = "~> 0.124"',
    '    }',
    '  }',
    '}',
    '',
    ...secrets.flatMap((name) => [
      `variable "${name.toLowerCase()}" {`,
      '  type      = string',
      '  sensitive = true',
      '}',
      '',
    ]),
    ...images.flatMap(({ name, arguments: given }) => printBlock(`resource "proxmox_download_file" "${name}"`, given)),
    ...vms.flatMap(({ name, arguments: given }) =>
      printBlock(`resource "proxmox_virtual_environment_vm" "${name}"`, given),
    ),
  ]
  return { text: `${lines.join('\n').trimEnd()}\n`, notes: [...commonNotes(steps), ...providerNotes(lasting)] }
}

/** Terraform's names are Pulumi's in snake case, and a list in Pulumi is a repeated block. */
const nameOf = (name: string): string => name.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)
const repeatedOf = (name: string): string => nameOf(name).replace(/s$/, '')

function bodyOf(given: ProviderArguments, indent: string): string[] {
  const lines = Object.entries(given).flatMap(([name, value]): Line[] => {
    if (value === undefined) return []
    if (typeof value !== 'object' || (!isList(value) && isReference(value))) return [[nameOf(name), valueIn(value)]]
    const blocks = isList(value) ? value : [value]
    if (!blocks.every(isArguments))
      return [[name === 'bootOrders' ? 'boot_order' : nameOf(name), `[${blocks.map(valueIn).join(', ')}]`]]
    const head = isList(value) ? repeatedOf(name) : nameOf(name)
    return blocks.flatMap((block) => [`${head} {`, ...bodyOf(block, '  '), '}'])
  })
  return aligned(lines).map((line) => `${indent}${line}`)
}

type Line = string | readonly [name: string, value: string]

/** Formats as `terraform fmt` does: the equals signs of consecutive attributes are aligned. */
function aligned(lines: readonly Line[]): string[] {
  return lines.map((line, at) => {
    if (typeof line === 'string') return line
    const before = lines.slice(0, at).findLastIndex((candidate) => typeof candidate === 'string')
    const after = lines.findIndex((candidate, index) => index > at && typeof candidate === 'string')
    const group = lines.slice(before + 1, after < 0 ? undefined : after)
    const width = Math.max(...group.map(([name]) => name?.length ?? 0))
    return `${line[0].padEnd(width)} = ${line[1]}`
  })
}
const isList = (value: ProviderValue): value is readonly ProviderValue[] => Array.isArray(value)
const isArguments = (value: ProviderValue): value is ProviderArguments =>
  typeof value === 'object' && !isList(value) && !isReference(value)

function valueIn(value: ProviderValue): string {
  if (typeof value === 'string') return quoted(value)
  if (typeof value !== 'object' || isList(value) || !isReference(value)) return JSON.stringify(value)
  return 'secret' in value ? `var.${value.secret.toLowerCase()}` : `proxmox_download_file.${value.image}.id`
}

function partOfResource(plan: ExportInput): ExportResult {
  const wanted = attributesOf(plan)
  const place = placeOf(plan)
  if (wanted === null || place === null || place.kind !== 'qemu')
    return { text: null, notes: [say('export.state-cannot')] }
  const { node, vmid } = place
  const name = `vm${vmid}`
  const lines = [
    commentLine(plan.translate(plan.title)),
    'import {',
    `  to = proxmox_virtual_environment_vm.${name}`,
    `  id = ${quoted(`${node}/${vmid}`)}`,
    '}',
    '',
    `resource "proxmox_virtual_environment_vm" "${name}" {`,
    ...bodyOf({ nodeName: node, vmId: vmid, ...wanted }, '  '),
    '}',
  ]
  return { text: `${lines.join('\n')}\n`, notes: [say('export.terraform-part')] }
}

type Translation = (plan: ExportInput) => ProviderArguments | null

/** The runbooks that change what the provider can express for an existing VM. */
const translations: ReadonlyMap<string, Translation> = new Map<RunbookId, Translation>([
  ['guest-config', configAttributesOf],
  ['guest-power', powerAttributesOf],
])

const attributesOf: Translation = (plan) => translations.get(plan.runbook)?.(plan) ?? null

function powerAttributesOf({ input }: ExportInput): ProviderArguments | null {
  const { action } = Power.parse(input)
  if (action === 'start' || action === 'resume') return { started: true }
  return action === 'shutdown' || action === 'stop' ? { started: false } : null
}

function configAttributesOf({ steps, configs }: ExportInput): ProviderArguments | null {
  const act = steps
    .map((step) => step.act)
    .find((call) => isPveAct(call) && formatPlannedText(call.path, () => '').endsWith('/config'))
  const options = act && isPveAct(act) ? Object.entries(act.parameters).filter(([key]) => key !== 'digest') : []
  const set = Object.fromEntries(options.map(([key, value]) => [key, typeof value === 'string' ? value : '']))
  // An option that the provider does not support, or that is removed, would be lost silently.
  if (options.length === 0 || options.some(([key, value]) => typeof value !== 'string' || !sayable.test(key)))
    return null
  const config = configs[String(placeOf({ steps })?.vmid)] ?? null
  const { onboot, protection, name, description, tags, agent } = set
  return {
    name,
    description,
    tags: tags?.split(/[;,\s]+/).filter(Boolean),
    onBoot: onboot === undefined ? undefined : onboot === '1',
    protection: protection === undefined ? undefined : protection === '1',
    cpu: providerCpuBlock(set, config),
    memory: providerMemoryBlock(set, config),
    agent: agent === undefined ? undefined : { enabled: /^(1|enabled=1)/.test(agent) },
  }
}
const sayable = /^(cores|sockets|memory|onboot|protection|name|description|tags|agent)$/

/** A string in HCL: escaped, so that neither `${` nor `%{` starts a template. */
const quoted = (text: string): string =>
  JSON.stringify(text)
    // HCL does not have these short escapes of JSON.
    .replaceAll(
      /(?<!\\)((?:\\\\)*)\\([bf])/g,
      (_, before: string, sign: string) => `${before}\\u000${sign === 'b' ? '8' : 'c'}`,
    )
    .replaceAll('${', () => '$${')
    .replaceAll('%{', () => '%%{')

function placeOf({ steps }: Pick<ExportInput, 'steps'>): { node: string; kind: string; vmid: number } | null {
  for (const { act } of steps) {
    const match =
      act.kind === 'pve' ? /^\/nodes\/([^/]+)\/(qemu|lxc)\/(\d+)/.exec(formatPlannedText(act.path, () => '?')) : null
    if (match?.[1] && match[2]) return { node: decodeURIComponent(match[1]), kind: match[2], vmid: Number(match[3]) }
  }
  return null
}
