import { imageCatalog, findImage, type CloudImage } from '@steward/images'
import { isFileBasedStorage } from '@steward/pve-format'
import { acceptsData } from '@steward/verdicts'
import * as z from 'zod'
import { privateHostRemark } from '../external-client.ts'
import type { FormContext } from '../form/field-types.ts'
import {
  nameservers,
  bridge,
  choice,
  file,
  guestName,
  image,
  node,
  number,
  secret,
  size,
  sshKeys,
  storage,
  text,
  toggle,
} from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import { bestNode, bestStorage, lastUsedKeys, fieldValueOf } from '../form/suggest.ts'
import { vmidField } from '../guest/clone/vmid.ts'
import { kvmField } from '../shared/guest/kvm.ts'
import { say } from '../say.ts'
import { checksum, refineChecksum } from '../storage/checksum-field.ts'
import { canInstallAgent, runsCloudInit } from './first-boot.ts'
import { imageFileNameOf, guestNameFromImage } from './image-source.ts'
import { customSettingsShape } from '../cloud-init/fields.ts'
import { bestSnippetStorage } from '../cloud-init/snippet.ts'
import { mirrorShape, suggestPackageMirror } from './mirror-fields.ts'

const imageOf = (about: FormContext): CloudImage | null => findImage(fieldValueOf(about, 'image'))
const isOwn = (what: 'url' | 'file') => (about: FormContext) => fieldValueOf(about, 'image') === what

/** The custom file that was chosen. */
const ownFile = (about: FormContext) => (isOwn('url')(about) ? fieldValueOf(about, 'url') : fieldValueOf(about, 'file'))

/** Names a template after its image; a second template of the same name gets a number. */
function freeName(about: FormContext): string | null {
  const base = (imageOf(about)?.id.replaceAll('.', '') ?? guestNameFromImage(ownFile(about))) || 'template'
  const taken = new Set(about.guests.map(({ name }) => name))
  for (let count = 1; ; count += 1) {
    const name = count === 1 ? base : `${base}-${count}`
    if (!taken.has(name)) return name
  }
}

/** Most custom files are images of a distribution, too; '' uses the image's default. */
function userOf(about: FormContext): string {
  const file = ownFile(about).toLowerCase()
  return (imageOf(about) ?? imageCatalog.find(({ id }) => file.includes(id.split('-')[0] ?? id)))?.user ?? ''
}

const hasOwnFiles = (about: FormContext): boolean => fieldValueOf(about, 'cicustom').trim() !== ''

/** PVE reads an appliance's disks one by one, not the file as a whole. */
const isAppliance = (volid: string) => /\.ova$/i.test(volid)

export const TemplateInput = z
  .object({
    image: image({
      label: 'template.image',
      more: [
        { value: 'url', label: 'template.own-url', help: 'template.own-url-why' },
        { value: 'file', label: 'template.own-file', help: 'template.own-file-why' },
      ],
    }),
    url: text({
      label: 'template.url',
      help: 'template.url-why',
      pattern: /^https?:\/\/[^\s/]+\/\S+$/,
      rule: say('template.url-rule'),
      remark: privateHostRemark,
      shown: isOwn('url'),
      refused: (url) =>
        url === '' ? say('template.url-rule') : imageFileNameOf(url) === null ? say('template.url-ending') : null,
    }).optional(),
    checksum: checksum({ shown: isOwn('url') }).optional(),
    ...mirrorShape,

    node: node({ suggest: bestNode, help: 'template.node-why' }),
    source: storage({
      label: 'template.source',
      help: 'template.source-why',
      fits: (row, about) => row.node === fieldValueOf(about, 'node') && isFileBasedStorage(row.kind),
      suggest: (about) => bestStorage(about, fieldValueOf(about, 'node'), 'import'),
    }),
    file: file({
      shown: isOwn('file'),
      refused: (volid) => (volid === '' ? say('rule.file') : isAppliance(volid) ? say('template.url-ova') : null),
      to: (about) => {
        const [on, source] = [fieldValueOf(about, 'node'), fieldValueOf(about, 'source')]
        return on === '' || source === '' ? null : { node: on, storage: source, content: 'import' }
      },
    }).optional(),
    storage: storage({
      label: 'template.storage',
      help: 'template.storage-why',
      fits: (row, about) => row.node === fieldValueOf(about, 'node') && row.content.includes('images'),
      suggest: (about) => bestStorage(about, fieldValueOf(about, 'node'), 'images'),
    }),

    name: guestName({
      suggest: freeName,
      remark: (name, { guests }) => (guests.some((row) => row.name === name) ? say('template.name-taken') : null),
    }),
    newid: vmidField(),
    cores: number({ label: 'option.cores', min: 1, max: 128 }).default(2),
    memory: number({ label: 'option.memory', min: 256, max: 4_194_304, unit: 'MiB' }).default(2048),
    gib: size({
      label: 'template.size',
      help: 'template.size-why',
      suggest: (about) => String(imageOf(about)?.minGib ?? 16),
      refused(gib, about) {
        const min = imageOf(about)?.minGib ?? 1
        return Number(gib) < min ? say('template.too-small', { gib: min }) : null
      },
    }),
    bridge: bridge({ node: (about) => fieldValueOf(about, 'node') || null }),
    vlan: number({ label: 'template.vlan', min: 1, max: 4094, advanced: true }).optional(),
    firmware: choice(
      [
        { value: 'auto', label: 'template.firmware-auto', help: 'template.firmware-auto-why' },
        { value: 'bios', label: 'template.firmware-bios' },
        { value: 'uefi', label: 'template.firmware-uefi', help: 'template.firmware-menu' },
        { value: 'secure-boot', label: 'template.firmware-secure', help: 'template.firmware-menu' },
      ],
      {
        label: 'template.firmware',
        advanced: true,
        refused(value, about) {
          const fits: readonly string[] | undefined = imageOf(about)?.firmware
          return value === 'auto' || !fits || fits.includes(value) ? null : say('template.firmware-not')
        },
      },
    ).default('auto'),
    cpu: choice(
      [
        { value: 'auto', label: 'template.cpu-auto', help: 'template.cpu-auto-why' },
        { value: 'host', label: 'template.cpu-host', help: 'template.cpu-host-why' },
      ],
      // Without KVM, the node's own CPU type is not available.
      { label: 'template.cpu', advanced: true, shown: ({ typed }) => typed['kvm'] !== false },
    ).default('auto'),
    kvm: kvmField((about) => fieldValueOf(about, 'node')),

    user: text({
      label: 'template.user',
      help: 'template.user-why',
      pattern: /^[a-z_][a-z0-9_-]{0,31}$/,
      rule: say('template.user-rule'),
      suggest: userOf,
      why: (user) => (user === '' ? say('template.user-own') : null),
    }).optional(),
    keys: sshKeys({
      suggest: lastUsedKeys,
      refused: (_, about) =>
        ['keys', 'github', 'gitlab', 'password'].every((name) => fieldValueOf(about, name).trim() === '')
          ? say('template.no-access')
          : null,
    }).default([]),
    github: text({
      label: 'template.github',
      help: 'template.account-why',
      pattern: /^[A-Za-z0-9](?:[A-Za-z0-9-]{0,38})$/,
      rule: say('template.account-rule'),
    }).optional(),
    password: secret({ min: 8, help: 'template.password-why' }).optional(),
    gitlab: text({
      label: 'template.gitlab',
      pattern: /^[A-Za-z0-9_][A-Za-z0-9_.-]{0,254}$/,
      rule: say('template.account-rule'),
      advanced: true,
    }).optional(),
    agent: toggle({
      label: 'template.agent',
      help: 'template.agent-why',
      shown: (about) => canInstallAgent(fieldValueOf(about, 'image')) && !hasOwnFiles(about),
      initial: () => true,
      ifOmitted: 'not-for-tokens',
    }).default(false),
    ...customSettingsShape({
      nodeOf: (about) => fieldValueOf(about, 'node'),
      shown: (about) => runsCloudInit(fieldValueOf(about, 'image')) && !hasOwnFiles(about),
      usesApt: (about) => /^(debian|ubuntu|url|file)/.test(fieldValueOf(about, 'image')),
      suggestMirror: suggestPackageMirror,
      suggestStorage: (about) =>
        bestSnippetStorage(
          about.storages.filter((row) => row.node === fieldValueOf(about, 'node') && acceptsData(row)),
          fieldValueOf(about, 'storage'),
        ),
    }),
    cicustom: text({
      label: 'snippet.existing',
      help: 'snippet.existing-why',
      pattern: /^(?:(?:^|\b,)(?:user|vendor|network|meta)=[A-Za-z][\w.-]*:snippets\/[^\s,/=]+)+$/,
      rule: say('snippet.existing-rule'),
      shown: hasOwnFiles,
    }).optional(),
    dns: nameservers({ label: 'template.dns', help: 'template.dns-why', advanced: true }).optional(),
    domain: guestName({ label: 'template.domain', remark: () => null, advanced: true }).optional(),
    upgrade: toggle({ label: 'template.upgrade', advanced: true }).default(true),
  })
  .refine(
    ({ image: id, url }) => id !== 'url' || imageFileNameOf(url ?? '') !== null,
    refinementError(say('template.url-rule'), 'url'),
  )
  .superRefine(refineChecksum)
  .refine(
    ({ image: id, file: volid }) => id !== 'file' || volid !== undefined,
    refinementError(say('rule.file'), 'file'),
  )
  .refine(
    ({ mirror, mirrorUrl }) => mirror !== 'other' || mirrorUrl !== undefined,
    refinementError(say('template.mirror-rule'), 'mirrorUrl'),
  )
  .refine(({ file: volid = '' }) => !isAppliance(volid), refinementError(say('template.url-ova'), 'file'))
  .refine(
    ({ keys, github, gitlab, password }) =>
      keys.length > 0 || github !== undefined || gitlab !== undefined || password !== undefined,
    refinementError(say('template.no-access'), 'keys'),
  )
export type TemplateInput = z.infer<typeof TemplateInput>
