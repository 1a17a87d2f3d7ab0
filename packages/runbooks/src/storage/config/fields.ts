import type { FieldOptions, FormContext } from '../../form/field-types.ts'
import { checklist, text } from '../../form/fields.ts'
import { say } from '../../say.ts'

const contentTypes = ['backup', 'images', 'rootdir', 'iso', 'vztmpl', 'snippets', 'import'] as const

/** The content types that a type of storage can hold (pve-storage: `plugindata` of each plugin). */
export function contentTypesOf(type: string): readonly (typeof contentTypes)[number][] {
  if (type === 'pbs') return ['backup']
  if (type === 'cephfs') return contentTypes.filter((candidate) => candidate !== 'images' && candidate !== 'rootdir')
  if (['lvm', 'lvmthin', 'zfspool', 'rbd'].includes(type)) return ['images', 'rootdir']
  if (['iscsi', 'iscsidirect', 'zfs'].includes(type)) return ['images']
  return type === 'esxi' ? ['import'] : contentTypes
}

/** The parts of `images` and `rootdir` that PVE 9.3 can allow on their own. Only a storage that has one is offered it. */
const narrowTypes = ['vm-vol', 'vm-state', 'ct-vol'] as const
export const narrowContentTypesIn = (settings: Readonly<Record<string, string>> = {}): (typeof narrowTypes)[number][] =>
  narrowTypes.filter((type) => settings['content']?.split(',').includes(type))

export const contentField = (typeOf: (about: FormContext) => string, options: FieldOptions) =>
  checklist({
    label: 'storage-config.content',
    min: 1,
    item: new RegExp(`^(${[...contentTypes, ...narrowTypes].join('|')})$`),
    options: (about) =>
      [...contentTypesOf(typeOf(about)), ...narrowContentTypesIn(about.config ?? {})].map((value) => ({
        value,
        label: `storage-config.content-${value}`,
      })),
    ...options,
  })

/** An empty list stands for all nodes, including those that join later. */
export const nodesField = (options: FieldOptions) =>
  checklist({
    label: 'storage-config.nodes',
    help: 'storage-config.nodes-help',
    item: /^[A-Za-z0-9][A-Za-z0-9-]{0,62}$/,
    options: ({ nodes }) => nodes.map(({ name }) => ({ value: name })),
    ...options,
  })

/** pve-common: src/PVE/JSONSchema.pm, parse_id */
export const storageIdField = (options: FieldOptions) =>
  text({
    label: 'storage-config.id',
    max: 64,
    pattern: /^[A-Za-z][\w.-]*[A-Za-z0-9]$/,
    rule: say('storage-config.id-rule'),
    ...options,
  })

export const userField = (options: FieldOptions) =>
  text({
    label: 'storage-config.username',
    min: 1,
    max: 128,
    pattern: /^[^\p{Cc},]+$/u,
    rule: say('storage-config.username-rule'),
    ...options,
  })

export const fingerprintField = (options: FieldOptions) =>
  text({
    label: 'storage-config.fingerprint',
    help: 'storage-config.fingerprint-help',
    pattern: /^([0-9A-Fa-f]{2}:){31}[0-9A-Fa-f]{2}$/,
    rule: say('storage-config.fingerprint-rule'),
    ...options,
  })

/** pve-storage: src/PVE/Storage/DirPlugin.pm, check_config */
export const directoryField = (options: FieldOptions) =>
  text({
    max: 255,
    pattern: /^(\/(?!\.\.?(\/|$))[\w.@-]+)+\/?$/,
    rule: say('storage-config.path-rule'),
    ...options,
  })
