import { randomBytes } from 'node:crypto'
import type { Readable } from 'node:stream'
import type { TranslatableMessage, Upload } from '@steward/contracts'
import { PveError, uploadFile, waitForTask } from '@steward/pve-client'
import { isValidUploadName, normalizeUploadName, type UploadContent } from '@steward/pve-format'
import { say } from '@steward/runbooks'
import { isStorageActive } from '@steward/verdicts'
import { createSettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import { hasPrivilege, type Actor } from '../../users/access/actor.ts'
import { inEnglish } from '../runs/english-messages.ts'
import { readUsage } from '../runs/reader/storages-now.ts'
import type { AuditLog } from '../../data/store/tables/audit.ts'
import { AppError, errorMessageOf } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { runMinorGc } from './minor-gc.ts'

export type UploadRequest = {
  node: string
  storage: string
  content: UploadContent
  name: string
  bytes: number
  sha256?: string | undefined
}

/** Uploads from browsers to storages. The data is forwarded as it arrives and never stored here. */
export type UploadService = {
  /**
   * Checks whether PVE would accept the file, before gigabytes are sent in vain.
   *
   * @throws AppError that names the field.
   */
  announce(actor: Actor, request: UploadRequest): Promise<Upload>
  /** Receives the data, and returns when PVE has all of it. */
  receive(actor: Actor, id: string, file: Readable): Promise<Upload>
  find(actor: Pick<Actor, 'cluster' | 'user'>, id: string): Upload
  /** Cancels an upload at any point. PVE deletes the partial file. */
  cancel(actor: Pick<Actor, 'cluster' | 'user'>, id: string): Upload
  /** Removes uploads that ended, or never began, an hour ago. */
  sweep(): void
  stop(): void
}

type Kept = {
  upload: Upload
  request: UploadRequest
  cluster: string
  user: string
  touchedAt: number
  ending: AbortController
}

const perUser = 2
/** Each upload uses one of the connections to its node. */
const inAll = 6
const keptSec = 3600
const freeEvery = 2 * 1024 * 1024

const isOver = ({ state }: Upload) => state === 'done' || state === 'failed' || state === 'cancelled'

export function createUploadService({ clock, audit }: { clock: Clock; audit: AuditLog }): UploadService {
  const auditor = createSettingsAuditor({ clock, audit })
  const all = new Map<string, Kept>()

  function keptFor({ cluster, user }: Pick<Actor, 'cluster' | 'user'>, id: string): Kept {
    const kept = all.get(id)
    if (!kept || kept.cluster !== cluster.record.id || kept.user !== user)
      throw new AppError('not-found', 'There is no such upload.')
    return kept
  }

  function change(kept: Kept, next: Partial<Upload>): Upload {
    kept.touchedAt = unixSeconds(clock)
    // An upload that has ended keeps its result, whatever arrives later.
    if (!isOver(kept.upload)) kept.upload = { ...kept.upload, ...next }
    return kept.upload
  }

  async function follow(actor: Actor, kept: Kept, upid: string) {
    const { cluster, auth } = actor
    const end = await waitForTask(cluster.api(auth), upid, {
      signal: kept.ending.signal,
      now: () => clock.monotonic(),
      sleep: (ms, signal) => clock.sleep(ms, signal),
    })
    if (end.outcome === 'ok' || end.outcome === 'warnings') change(kept, { state: 'done' })
    else change(kept, { state: 'failed', problem: whyNotStored(end.exitStatus, kept.request), words: end.exitStatus })
  }

  async function note(actor: Actor, { upload }: Kept) {
    const { volid, state, sha256, words, upid } = upload
    await auditor(
      'upload',
      actor,
      [volid, sha256 && `sha256 ${sha256}`, upid, state === 'done' ? null : (words ?? state)]
        .filter(Boolean)
        .join(', '),
      { cluster: actor.cluster.record.id, outcome: state === 'done' ? 'done' : 'failed' },
    )
  }

  return {
    async announce(actor, request) {
      const { cluster, user } = actor
      const open = [...all.values()].filter(({ upload }) => !isOver(upload))
      if (open.length >= inAll || open.filter((other) => other.user === user).length >= perUser)
        throw new AppError('too-many-requests', 'Other files are being uploaded. Wait until they have arrived.', {
          reason: { key: 'too-many-uploads' },
        })
      if (cluster.freeze) throw new AppError('frozen', 'All changes to this cluster are paused.')
      const name = normalizeUploadName(request.name)
      await checkPlace(actor, { ...request, name })
      await checkNew(actor, { ...request, name })
      const id = randomBytes(12).toString('hex')
      const upload: Upload = {
        id,
        node: request.node,
        storage: request.storage,
        volid: `${request.storage}:${request.content}/${name}`,
        bytes: request.bytes,
        sent: 0,
        state: 'ready',
        sha256: request.sha256 ?? null,
        upid: null,
        problem: null,
        words: null,
      }
      const ending = new AbortController()
      const kept = { upload, user, ending, cluster: cluster.record.id, touchedAt: unixSeconds(clock) }
      all.set(id, { ...kept, request: { ...request, name } })
      return upload
    },
    async receive(actor, id, file) {
      const kept = keptFor(actor, id)
      if (kept.upload.state !== 'ready')
        throw new AppError('bad-input', 'This file has already been sent.', { reason: { key: 'upload-repeated' } })
      change(kept, { state: 'sending' })
      const { request, ending } = kept
      try {
        const upid = await uploadFile(actor.cluster.transport, actor.auth, {
          ...request,
          via: connectionTo(actor.cluster, request.node),
          file,
          onPiece: countSentBytes(kept),
          signal: ending.signal,
        })
        change(kept, { state: 'storing', upid })
      } catch (error) {
        const whole = kept.upload.sent === request.bytes
        const isPve = error instanceof PveError && (error.status !== null || whole)
        // If the browser disconnects, the file ends with an error of its own.
        const isClosed =
          file.errored === null &&
          error instanceof PveError &&
          /\((UND_ERR_SOCKET|ECONNRESET|EPIPE)\)/.test(error.reason)
        change(kept, {
          state: 'failed',
          problem:
            (await hasNoRoom(actor, request)) ??
            (isClosed ? say('upload.closed', { node: request.node }) : say(isPve ? 'upload.refused' : 'upload.cut')),
          words: isClosed ? null : errorMessageOf(error),
        })
        await note(actor, kept)
        // The browser's request ended cleanly but too early, which is not PVE's fault.
        if (file.readableEnded && kept.upload.sent < request.bytes)
          throw new AppError(
            'bad-input',
            `The file has ${kept.upload.sent} bytes, but ${request.bytes} were announced.`,
            {
              reason: { key: 'upload-size' },
            },
          )
        throw error
      }
      follow(actor, kept, kept.upload.upid ?? '')
        .catch((error: unknown) => {
          // The task continues without Steward, and PVE's list shows its result.
          change(kept, { state: 'failed', problem: say('upload.unknown'), words: errorMessageOf(error) })
        })
        .then(() => note(actor, kept))
        .catch(() => undefined)
      return kept.upload
    },
    find: (actor, id) => keptFor(actor, id).upload,
    cancel(actor, id) {
      const kept = keptFor(actor, id)
      // PVE copies the file in a task that cannot be stopped halfway, so the file will be complete.
      if (kept.upload.state === 'storing') return kept.upload
      const upload = change(kept, { state: 'cancelled' })
      kept.ending.abort()
      return upload
    },
    sweep() {
      for (const [id, { touchedAt, upload }] of all)
        if (upload.state !== 'sending' && upload.state !== 'storing' && touchedAt < unixSeconds(clock) - keptSec)
          all.delete(id)
    },
    stop() {
      for (const { ending } of all.values()) ending.abort()
    },
  }
}

/**
 * PVE keeps a file in /var/tmp of the node until it is complete, and closes the connection when that is full, mostly
 * before it has sent the reason (pve-http-server: src/PVE/APIServer/AnyEvent.pm). By then the space is free again.
 */
async function hasNoRoom(
  { cluster, auth }: Actor,
  { node, bytes }: UploadRequest,
): Promise<TranslatableMessage | null> {
  const status = await cluster
    .api(auth)
    .call('nodeStatus', { node })
    .catch(() => null)
  const free = status?.data.rootfs?.avail
  return free !== undefined && free < bytes ? say('upload.temp-full', { node }) : null
}

const whyNotStored = (message: string, { storage }: UploadRequest): TranslatableMessage =>
  message.includes('No space left') ? say('storage.ran-full', { storage }) : say('upload.not-stored')

const refused = (field: keyof UploadRequest, says: TranslatableMessage) =>
  new AppError('bad-input', inEnglish(says), { fields: { [field]: inEnglish(says) }, says: { [field]: says } })

/** Validates the upload's destination against the known cluster state. */
async function checkPlace(actor: Actor, { node, storage, content, name, bytes }: UploadRequest) {
  const { cluster, auth, clusterView } = actor
  if (!isValidUploadName(content, name)) throw refused('name', say(`upload.name-${content}`))
  const clusterState = clusterView.poller.clusterState()
  // Only PVE 9 accepts uncompressed templates (pve-storage: src/PVE/Storage.pm, VZTMPL_EXT_RE_1).
  if (content === 'vztmpl' && /\.tar$/i.test(name) && /^[78]\./.test(clusterState.nodes.get(node)?.version ?? ''))
    throw refused('name', say('upload.name-vztmpl'))
  const row = clusterState.storages.get(`${node}/${storage}`)
  const seen = row && clusterView.view.access.row.storages(row)
  if (!seen) throw refused('storage', say('upload.no-storage', { storage, node }))
  if (!isStorageActive(seen)) throw refused('storage', say('upload.away', { storage, node }))
  if (!seen.content.includes(content)) throw refused('storage', say('upload.no-content', { storage, content }))
  const free = seen.free ?? (await readUsage(cluster.api(auth), node)).get(storage)?.free ?? null
  if (free !== null && free < bytes) throw refused('storage', say('upload.full', { storage }))
  if (!hasPrivilege(actor, { path: `/storage/${storage}`, privilege: 'Datastore.AllocateTemplate' }))
    throw new AppError('forbidden', `This needs the permission Datastore.AllocateTemplate on /storage/${storage}.`, {
      reason: {
        key: 'permission-missing',
        params: { privilege: 'Datastore.AllocateTemplate', path: `/storage/${storage}` },
      },
    })
}

/**
 * Chooses the endpoint for an upload: the target node itself if it responds, because any other node would copy the file
 * there by SSH.
 */
export function connectionTo({ transport }: Actor['cluster'], node: string): string {
  const answering = transport.health().filter(({ state }) => state === 'ok')
  return (answering.find(({ name }) => name === node) ?? answering[0])?.name ?? node
}

/** PVE would silently overwrite a file with the same name. */
async function checkNew({ cluster, auth }: Actor, { node, storage, content, name }: UploadRequest) {
  const { data } = await cluster.api(auth).call('storageContent', { node, storage, content })
  if (data.some(({ volid }) => volid === `${storage}:${content}/${name}`))
    throw refused('name', say('upload.there', { name }))
}

/**
 * Counts the uploaded bytes. They are not hashed here: that would be a fifth of all the work, and PVE verifies the
 * checksum.
 */
function countSentBytes(kept: Kept) {
  let freedAt = 0
  return (piece: Uint8Array) => {
    kept.upload.sent += piece.length
    if (kept.upload.sent - freedAt < freeEvery) return
    freedAt = kept.upload.sent
    runMinorGc()
  }
}
