import * as z from 'zod'
import type { FormContext } from '../../form/field-types.ts'
import { choice, number, secret, text, toggle } from '../../form/fields.ts'
import { refinementError } from '../../form/form.ts'
import { say, type RunMessageKey } from '../../say.ts'
import type { ActText } from '../../text.ts'
import { contentField, directoryField, fingerprintField, nodesField, storageIdField, userField } from './fields.ts'
import { splitServer, splitShare } from './pasted-location.ts'

const typeOf = ({ typed }: FormContext) => String(typed['type'] ?? '')
const forTypes =
  (...types: readonly string[]) =>
  (about: FormContext) =>
    types.includes(typeOf(about))

/** For a field that only some types need, so that the schema has it as optional. */
const required = (value: string) => (value.trim() === '' ? say('storage-config.required') : null)

const requiredByType = {
  nfs: ['server', 'export'],
  cifs: ['server', 'share'],
  pbs: ['server', 'username', 'password', 'datastore'],
  dir: ['path'],
} as const

function suggestId(about: FormContext): string {
  const stem = { pbs: 'pbs', dir: 'backup-disk' }[typeOf(about)] ?? 'nas'
  const taken = new Set(about.storages.map(({ storage }) => storage))
  let id = stem
  for (let count = 2; taken.has(id); count += 1) id = `${stem}-${count}`
  return id
}

export const AddStorageInput = z
  .object({
    type: choice(
      (['nfs', 'cifs', 'pbs', 'dir'] as const).map((value) => ({
        value,
        label: `storage-add.type-${value}`,
        help: `storage-add.type-${value}-help`,
      })),
      { label: 'storage-add.type' },
    ),
    server: text({
      label: 'storage-add.server',
      max: 253,
      pattern: /^([A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)$/,
      rule: say('storage-add.server-rule'),
      expand: (value, about) => splitServer(value, typeOf(about)),
      shown: forTypes('nfs', 'cifs', 'pbs'),
      refused: required,
    }).optional(),
    username: userField({
      shown: forTypes('cifs', 'pbs'),
      why: (_, about) => say(typeOf(about) === 'pbs' ? 'storage-add.username-pbs' : 'storage-add.username-cifs'),
      refused: (value, about) => (typeOf(about) === 'pbs' ? required(value) : null),
    }).optional(),
    password: secret({
      label: 'storage-config.password',
      max: 256,
      shown: forTypes('cifs', 'pbs'),
      refused: (value, about) => (typeOf(about) === 'pbs' ? required(value) : null),
    }).optional(),
    fingerprint: fingerprintField({ shown: forTypes('pbs') }).optional(),
    export: text({
      label: 'storage-add.export',
      max: 255,
      pattern: /^\/[^\p{Cc}\s]*$/u,
      rule: say('storage-add.export-rule'),
      expand: (value) => (/^[^/]+:\//.test(value) ? splitServer(value, 'nfs') : null),
      scan: 'nfs',
      shown: forTypes('nfs'),
      refused: required,
    }).optional(),
    share: text({
      label: 'storage-add.share',
      max: 80,
      pattern: /^[^\p{Cc}/\\]+$/u,
      rule: say('storage-add.share-rule'),
      expand: splitShare,
      scan: 'cifs',
      shown: forTypes('cifs'),
      refused: required,
    }).optional(),
    subdir: text({
      label: 'storage-add.subdir',
      help: 'storage-add.subdir-help',
      max: 255,
      pattern: /^(?!.*\/\.\.(?:\/|$))\/[^\p{Cc};()\\]+$/u,
      rule: say('storage-add.subdir-rule'),
      expand: (value) => (/^[^/]|\\/.test(value) ? { subdir: `/${value}`.replaceAll(/[/\\]+/g, '/') } : null),
      shown: forTypes('cifs'),
    }).optional(),
    datastore: text({
      label: 'storage-add.datastore',
      max: 32,
      pattern: /^\w[\w.-]*$/,
      rule: say('storage-add.name-rule'),
      shown: forTypes('pbs'),
      refused: required,
    }).optional(),
    nfs4: toggle({ label: 'storage-add.nfs4', help: 'storage-add.nfs4-help', shown: forTypes('nfs') }).default(false),
    path: directoryField({ label: 'storage-add.path', shown: forTypes('dir'), refused: required }).optional(),
    separateDisk: toggle({
      label: 'storage-add.separate-disk',
      help: 'storage-add.separate-disk-help',
      shown: forTypes('dir'),
    }).default(true),
    mountPoint: directoryField({
      label: 'storage-config.mount-point',
      help: 'storage-add.mount-point-help',
      shown: (about) => typeOf(about) === 'dir' && about.typed['separateDisk'] === true,
    }).optional(),
    encrypt: toggle({ label: 'storage-add.encrypt', shown: forTypes('pbs'), isLimit: true }).default(false),
    key: secret({
      isLimit: true,
      label: 'storage-add.key',
      help: 'storage-add.key-help',
      holds: 'backup-key',
      shown: (about) => typeOf(about) === 'pbs' && about.typed['encrypt'] === true,
      refused: (value) => (value === '' ? say('storage-add.key-missing') : null),
    }).optional(),
    storage: storageIdField({
      help: 'storage-add.id-help',
      suggest: suggestId,
      refused: (id, { storages }) =>
        storages.some(({ storage }) => storage === id) ? say('storage-add.taken', { storage: id }) : null,
    }),
    content: contentField(typeOf, { advanced: true, shown: forTypes('nfs', 'cifs', 'dir') }).default(['backup']),
    nodes: nodesField({ advanced: true, shown: ({ nodes }) => nodes.length > 1 }).default([]),
    domain: text({
      label: 'storage-add.domain',
      max: 253,
      pattern: /^\w[\w.-]*$/,
      rule: say('storage-add.name-rule'),
      advanced: true,
      shown: forTypes('cifs'),
    }).optional(),
    namespace: text({
      label: 'storage-add.namespace',
      max: 256,
      pattern: /^\w[\w.-]*(\/\w[\w.-]*){0,6}$/,
      rule: say('storage-add.name-rule'),
      advanced: true,
      shown: forTypes('pbs'),
    }).optional(),
    port: number({ label: 'storage-add.port', min: 1, max: 65_535, advanced: true, shown: forTypes('pbs') }).optional(),
  })
  .superRefine((input, context) => {
    const fail = (field: string, says = say<RunMessageKey>('storage-config.required')) =>
      context.addIssue({ code: 'custom', ...refinementError(says, field) })
    for (const field of requiredByType[input.type]) if (input[field] === undefined) fail(field)
    // PVE ignores the password of an SMB share without a user.
    if (input.type === 'cifs' && input.password && input.username === undefined) fail('username')
    if (input.type !== 'pbs') return
    if (input.username?.includes('@') === false) fail('username', say('storage-add.username-realm'))
    if (input.encrypt && !input.key) fail('key', say('storage-add.key-missing'))
    if (input.key && !input.encrypt) fail('encrypt')
  })
export type AddStorageInput = z.infer<typeof AddStorageInput>

const defined = <Value>(values: Record<string, Value | undefined>): Record<string, Value> =>
  Object.fromEntries(Object.entries(values).filter((entry): entry is [string, Value] => entry[1] !== undefined))

const withoutEndSlash = (path: string | undefined) => path?.replace(/(?<=.)\/$/, '')

/** The settings that say where the data is. PVE does not allow changing most of them later. */
export function locationOf(input: AddStorageInput): Record<string, string> {
  const { type, server, share, datastore, namespace } = input
  if (type === 'dir') return defined({ type, path: withoutEndSlash(input.path) })
  if (type === 'nfs') return defined({ type, server, export: withoutEndSlash(input.export) })
  return defined(
    type === 'cifs'
      ? { type, server, share, subdir: withoutEndSlash(input.subdir) }
      : { type, server, datastore, namespace },
  )
}

/** The parameters that create the storage, without its ID and nodes. */
export function parametersOf(input: AddStorageInput): Record<string, ActText> {
  const { username, password, key } = input
  const account = { username, password: password && [password] }
  const byType: Record<AddStorageInput['type'], Record<string, ActText | undefined>> = {
    nfs: { options: input.nfs4 ? 'vers=4' : undefined },
    cifs: { ...account, domain: input.domain },
    pbs: {
      ...account,
      content: 'backup',
      fingerprint: input.fingerprint,
      port: input.port?.toString(),
      'encryption-key': key && [key],
    },
    dir: { is_mountpoint: input.separateDisk ? (withoutEndSlash(input.mountPoint) ?? 'yes') : undefined },
  }
  return { ...locationOf(input), content: input.content.join(','), ...defined(byType[input.type]) }
}
