import { isFileBasedStorage } from '@steward/pve-format'
import type * as z from 'zod'
import type { FormContext } from '../form/field-types.ts'
import { choice, storage, text, toggle } from '../form/fields.ts'
import { fieldValueOf } from '../form/suggest.ts'
import { say } from '../say.ts'

type Options = {
  nodeOf: (about: FormContext) => string
  /** False for a system that does not run cloud-init. */
  shown: (about: FormContext) => boolean
  usesApt: (about: FormContext) => boolean
  suggestMirror?: (about: FormContext) => string
  suggestStorage?: (about: FormContext) => string | null
}

/** The fields for the cloud-init settings that PVE does not have. */
export const customSettingsShape = ({ nodeOf, shown, usesApt, suggestMirror, suggestStorage }: Options) => ({
  packages: text({
    label: 'snippet.packages',
    help: 'snippet.packages-why',
    pattern: /^\w[\w.+:@~=-]*(?:[\s,，]+\w[\w.+:@~=-]*)*[\s,，]*$/,
    rule: say('snippet.packages-rule'),
    shown,
  }).optional(),
  commands: text({
    label: 'snippet.commands',
    help: 'snippet.commands-why',
    lines: 3,
    code: true,
    max: 4000,
    shown,
  }).optional(),
  timezone: text({
    label: 'snippet.timezone',
    help: 'snippet.timezone-why',
    pattern: /^[A-Za-z][\w+-]*(?:\/[\w+-]+){0,2}$/,
    rule: say('snippet.timezone-rule'),
    refused: (name) => (name.trim() === '' || isTimeZone(name.trim()) ? null : say('snippet.timezone-rule')),
    shown,
  }).optional(),
  packageMirror: text({
    label: 'snippet.mirror',
    help: 'snippet.mirror-why',
    pattern: mirrorAddress,
    rule: say('template.mirror-rule'),
    shown: (about) => shown(about) && usesApt(about),
    ...(suggestMirror && { suggest: suggestMirror, ifOmitted: 'not-for-tokens' }),
  }).optional(),
  keepHosts: toggle({ label: 'snippet.keep-hosts', help: 'snippet.keep-hosts-why', shown }).optional(),
  yaml: text({ label: 'snippet.yaml', help: 'snippet.yaml-why', lines: 5, code: true, max: 12_000, shown }).optional(),
  yamlAs: choice(
    [
      { value: 'vendor', label: 'snippet.as-vendor', help: 'snippet.as-vendor-why' },
      { value: 'user', label: 'snippet.as-user', help: 'snippet.as-user-why' },
    ],
    { label: 'snippet.as', shown: (about) => shown(about) && fieldValueOf(about, 'yaml').trim() !== '' },
  ).default('vendor'),
  snippetStorage: storage({
    label: 'snippet.storage',
    help: 'snippet.storage-why',
    none: 'template.cpu-auto',
    fits: (row, about) => row.node === nodeOf(about) && isFileBasedStorage(row.kind),
    advanced: true,
    shown,
    ...(suggestStorage && { suggest: suggestStorage }),
  }).optional(),
  everyNode: toggle({
    label: 'snippet.every-node',
    help: 'snippet.every-node-why',
    advanced: true,
    shown: (about) => shown(about) && about.nodes.length > 1,
  }).optional(),
})

export type CustomSettings = Partial<z.infer<z.ZodObject<ReturnType<typeof customSettingsShape>>>> & { agent: boolean }

export const customSettingNames = [
  'packages',
  'commands',
  'timezone',
  'packageMirror',
  'keepHosts',
  'yaml',
  'yamlAs',
  'snippetStorage',
  'everyNode',
] as const

export const mirrorAddress = /^https?:\/\/[\w.:[\]-]+(?:\/[\w.~%+/-]*)?$/

/** `Intl` ignores the case, but the guest looks for a file of this name. */
export function isTimeZone(name: string): boolean {
  try {
    const known = new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions().timeZone
    return known === name || (known.toLowerCase() !== name.toLowerCase() && /^[A-Z][^/]*(?:\/[A-Z][^/]*)+$/.test(name))
  } catch {
    return false
  }
}
