import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import { formatDetectionBytes, findFormatMismatch, checksumFor } from '@steward/images'
import {
  isValidUploadName,
  formatDisplaySize,
  normalizeUploadName,
  type UploadContent,
  isFileBasedStorage,
} from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook, listChecks, noImpact, inform, ok, warn, type Permission } from '../define-runbook.ts'
import { takesSpace } from '../effect.ts'
import { ExternalError, externalErrorMessage, type ExternalClient, privateHostRemark } from '../external-client.ts'
import type { FormContext } from '../form/field-types.ts'
import { choice, node, storage, text } from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import type { PveReader, StorageNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'
import type { WithOptional } from '../stored-readings.ts'
import type { OutputLookup } from '../text.ts'
import { checksum, refineChecksum } from './checksum-field.ts'
import { allowContentSteps } from './content.ts'
import { networkAccessPermissions, mayDownloadAt } from './download-permission.ts'
import { downloadFileStep, downloadedVolume, fileExists, type FileLocation } from './files.ts'
import { supportsImageImport, supportsUncompressedTemplates } from './versions.ts'

const typed = ({ typed: all }: FormContext, name: string) => String(all[name] ?? '')

const endings: readonly [RegExp, UploadContent][] = [
  [/\.iso$/i, 'iso'],
  [/\.tar(\.\w+)?$/i, 'vztmpl'],
  [/\.(qcow2|img|raw|vmdk|ova)$/i, 'import'],
]
const pathIn = (url: string) => /^https?:\/\/[^/?#]+\/([^?#]+)/.exec(url)?.[1] ?? ''
const kindOf = (url: string) => endings.find(([ending]) => ending.test(pathIn(url)))?.[1] ?? null

/**
 * The file name for a download. PVE refuses `.img` for a disk, but the `.img` files of most distributions are in qcow2
 * format (docs/dev/pve-behaviour.md §10.1).
 */
export function downloadFileName(url: string, content: UploadContent): string | null {
  const name = normalizeUploadName(pathIn(url).replaceAll(/%[0-9A-Fa-f]{2}/g, '_'))
  const [, stem = '', ending = ''] = /^(.+)(\.[A-Za-z0-9]+)$/.exec(name) ?? []
  const kept = content !== 'import' ? name : stem + (/^\.img$/i.test(ending) ? '.qcow2' : ending.toLowerCase())
  return isValidUploadName(content, kept) ? kept : null
}

const Input = z
  .object({
    url: text({
      label: 'template.url',
      help: 'template.url-why',
      pattern: /^https?:\/\/[^\s/]+\/\S+$/,
      rule: say('template.url-rule'),
      remark: privateHostRemark,
    }),
    checksum: checksum().optional(),
    content: choice(
      [
        { value: 'iso', label: 'storage.kind-iso' },
        { value: 'vztmpl', label: 'storage.kind-vztmpl' },
        { value: 'import', label: 'storage.kind-import' },
      ],
      { label: 'storage.kind', suggest: (about) => kindOf(typed(about, 'url')) },
    ),
    node: node(),
    storage: storage({
      fits: (row, about) => row.node === typed(about, 'node') && isFileBasedStorage(row.kind),
    }),
    name: text({
      max: 255,
      label: 'storage.file-name',
      help: 'storage.file-name-why',
      suggest: (about) => downloadFileName(typed(about, 'url'), contentIn(about)),
      refused: (name, about) =>
        name === '' || isValidUploadName(contentIn(about), name) ? null : say(`upload.name-${contentIn(about)}`),
    }).optional(),
  })
  .superRefine(refineChecksum)
  .refine(
    ({ name, content }) => name === undefined || isValidUploadName(content, name),
    refinementError(say('rule.file'), 'name'),
  )
export type DownloadInput = z.infer<typeof Input>

const contentIn = (about: FormContext): UploadContent =>
  (['iso', 'vztmpl', 'import'] as const).find((kind) => kind === typed(about, 'content')) ?? 'iso'

export type DownloadReadings = {
  /** The result of following the address; null if that failed. */
  found: { bytes: number | null; via: string[]; host: string } | null
  trouble: TranslatableMessage | null
  file: string | null
  /** The file's actual type if it is not the expected one, judged by its first bytes. */
  other: 'text' | 'other' | null
  isThere: boolean
  now: StorageNow | null
  content: string[] | null
  version: string | null
  mayFetch: boolean
  quorate: boolean | null
}

export const upgradeDownload = (old: WithOptional<DownloadReadings, 'other'>): DownloadReadings => ({
  other: null,
  ...old,
})

/** Lets a node download an ISO image, a container template or a disk image. */
export const storageDownload = defineRunbook<DownloadInput, DownloadReadings>({
  id: 'storage-download',
  input: Input,
  form: { title: 'storage.download-form' },
  locks: ({ node: id, storage: to }) => [
    { kind: 'node', id, shared: true },
    { kind: 'storage', id: to, shared: true },
  ],
  read: readDownload,
  stored: { version: 2, upgrade: upgradeDownload },
  title: ({ storage: to }, readings) =>
    readings.file ? say('storage.download-to', { file: readings.file, storage: to }) : say('storage.download-form'),
  checks: (input, readings) => [...downloadChecks(input, readings), quorateCheck(readings)],
  steps: downloadSteps,
  impact: () => noImpact,
  permissions: [{ privilege: 'Datastore.AllocateTemplate' }, downloadPermissions],
  next: (input, readings) => {
    const place = downloadLocation(input, readings)
    return place && input.content === 'import'
      ? [
          {
            runbook: 'disk-import',
            input: { node: place.node, source: place.storage, file: downloadedVolume(place) },
            title: say('import.form'),
            ask: true,
          },
        ]
      : []
  },
  // The checksum may have a typing error: the form opens with all its values.
  alternatives: (input) => [
    input.checksum
      ? { runbook: 'storage-download', input, title: say('storage.correct'), ask: true }
      : { runbook: 'storage-download', input, title: say('template.again') },
  ],
})

export function downloadChecks(input: DownloadInput, readings: DownloadReadings): RunCheck[] {
  return [...fileChecks(input, readings), ...storageChecks(input, readings)]
}

export function downloadSteps(input: DownloadInput, readings: DownloadReadings, known: OutputLookup): Step[] {
  const place = downloadLocation(input, readings)
  return place && readings.content
    ? [
        ...allowContentSteps(input.storage, readings.content, [input.content]),
        {
          ...downloadFileStep(
            place,
            { url: input.url, sum: checksumFor(input.checksum ?? '', input.url), there: readings.isThere },
            known,
          ),
          effects: [takesSpace(place, 'file', readings.found?.bytes ?? null)],
        },
      ]
    : []
}

export function downloadPermissions(
  { node: at, storage: to, content }: DownloadInput,
  readings: DownloadReadings,
): Permission[] {
  return [
    { path: `/storage/${to}`, privilege: 'Datastore.AllocateTemplate' },
    ...networkAccessPermissions(`/nodes/${at}`, readings.mayFetch),
    ...(readings.content?.includes(content) === false ? [{ path: '/storage', privilege: 'Datastore.Allocate' }] : []),
  ]
}

export const downloadLocation = (
  { node: at, storage: to, content }: DownloadInput,
  { file }: Pick<DownloadReadings, 'file'>,
): FileLocation | null => (file === null ? null : { node: at, storage: to, content, file })

export async function readDownload(input: DownloadInput, pve: PveReader): Promise<DownloadReadings> {
  const { node: at, storage: to, content } = input
  const [{ found, trouble, end }, storages, set, version] = await Promise.all([
    follow(input.url, pve.outside),
    pve.storage.on(at),
    pve.storage.content(to),
    pve.node.version(at),
  ])
  // A short link may not contain the name of the file.
  const file = input.name ?? downloadFileName(input.url, content) ?? downloadFileName(end, content)
  const now = storages.find((candidate) => candidate.storage === to)
  const place = downloadLocation(input, { file })
  return {
    found,
    trouble,
    file,
    other: found && file !== null ? await otherAt(input, file, pve.outside) : null,
    isThere: place !== null && set?.includes(content) === true && (await fileExists(pve, place)),
    now: now ? { ...now, content: [...now.content] } : null,
    content: set?.toSorted() ?? null,
    version,
    mayFetch: mayDownloadAt(pve, `/nodes/${at}`),
    quorate: await pve.cluster.quorate(at),
  }
}

/** PVE would store a sign-in page as an ISO image without an error. A file that cannot be read is not checked. */
async function otherAt({ url, content }: DownloadInput, file: string, outside: ExternalClient) {
  const start = await outside.start(url, formatDetectionBytes).catch(() => new Uint8Array())
  return start.length === 0 ? null : findFormatMismatch(content, file, start)
}

async function follow(url: string, outside: ExternalClient) {
  try {
    const { bytes, via, url: end } = await outside.find(url)
    return { found: { bytes, via: [...via], host: /^https?:\/\/([^/]+)/.exec(end)?.[1] ?? '' }, trouble: null, end }
  } catch (error) {
    if (!(error instanceof ExternalError)) throw error
    return { found: null, trouble: externalErrorMessage(error), end: '' }
  }
}

function fileChecks(
  { content, checksum, storage, url }: DownloadInput,
  { found, trouble, file, other, isThere: exists, version }: DownloadReadings,
): RunCheck[] {
  const sum = checksumFor(checksum ?? '', url)
  const isPlain = content === 'vztmpl' && /\.tar$/i.test(file ?? '')
  return listChecks(
    trouble && block('file', trouble, 'input'),
    other && block('kind', say(other === 'text' ? 'storage.is-page' : `storage.not-${content}`)),
    (file === null || (isPlain && !supportsUncompressedTemplates(version))) &&
      block('name', say(`upload.name-${content}`)),
    file !== null &&
      exists &&
      (sum
        ? inform('there', say('storage.compared', { file, storage }))
        : block('there', say('upload.there', { name: file }))),
    found &&
      file !== null &&
      (found.bytes === null
        ? ok('file', say('template.image-found', { name: file, host: found.host }))
        : ok(
            'file',
            say('template.image-sized', { name: file, host: found.host, size: formatDisplaySize(found.bytes) }),
          )),
    found &&
      found.via.length > 0 &&
      inform('redirect', say('template.redirect', { hosts: [...new Set(found.via)].join(', ') })),
    sum
      ? ok('checksum', say('template.sum', { algorithm: sum.algorithm.toUpperCase() }))
      : warn('checksum', say('template.no-sum')),
  )
}

function storageChecks({ node: at, storage: to, content }: DownloadInput, readings: DownloadReadings): RunCheck[] {
  const { now, version, mayFetch } = readings
  if (!now || readings.content === null) return [block('storage', say('template.no-storage', { storage: to }))]
  if (!now.active) return [block('storage', say('template.storage-away', { storage: to }))]
  if (!isFileBasedStorage(now.kind)) return [block('storage', say('storage.no-files', { storage: to }))]
  if (content === 'import' && !supportsImageImport(version))
    return [block('version', say('template.too-old', { node: at, version: version ?? '?' }))]
  return listChecks(
    !mayFetch && warn('network', say('storage.upload-instead')),
    !readings.content.includes(content) && warn('content', say('storage.will-allow', { storage: to })),
    ok('room', say('storage.holds', { storage: to, kinds: readings.content.join(', ') })),
  )
}
