import { randomBytes } from 'node:crypto'
import * as z from 'zod'
import { findSurvivingVolumes } from '../../cluster/boot-disk.ts'
import { requireListDigest, storageDigestOf } from '../../guests/digest.ts'
import type { ApiCall, Handlers } from '../../protocol/context.ts'
import { serverError } from '../../protocol/errors.ts'
import { storageKinds } from '../../world/description.ts'
import { isOnNode, makeStorage, type Storage } from '../../world/storage.ts'
import { activationError } from './activation.ts'

type Row = Record<string, unknown>

/** Parameters that are no plain settings. PVE keeps the secret ones in files of their own. */
const special = new Set(
  'storage type content nodes shared disable delete digest password encryption-key master-pubkey keyring'.split(' '),
)

/** pve-storage: `options` of each plugin */
const fixed: Partial<Record<Storage['type'], readonly string[]>> = {
  dir: ['path'],
  nfs: ['server', 'export'],
  cifs: ['server', 'share'],
  pbs: ['server', 'datastore'],
}

const settingsIn = (call: ApiCall): Storage['config'] =>
  Object.fromEntries(
    Object.entries(call.params).flatMap(([key, value]) =>
      special.has(key) ? [] : [[key, typeof value === 'boolean' ? Number(value) : call.needed(key)]],
    ),
  )

/** Changing the list of storages needs the cluster's lock, which fails after ten seconds without quorum. */
async function needStorageFile(call: ApiCall, verb: string): Promise<void> {
  if (call.world.isWritable(call.node)) return
  await call.world.scheduler.sleep(10)
  throw serverError(`${verb}: cfs-lock 'file-storage_cfg' error: no quorum!`)
}

const KeyFile = z.object({ data: z.string(), fingerprint: z.string().optional() })

/** Only the key's fingerprint is a setting. The key is returned this once (pve-storage: PBSPlugin.pm, on_add_hook). */
function storeKey(call: ApiCall, storage: Storage, verb: string): Row {
  const given = call.text('encryption-key')
  if (given === undefined) return {}
  const fingerprint = randomBytes(32)
    .toString('hex')
    .replaceAll(/..(?!$)/g, '$&:')
  const file = given === 'autogen' ? JSON.stringify({ data: randomBytes(32).toString('base64'), fingerprint }) : given
  try {
    storage.config['encryption-key'] = KeyFile.parse(JSON.parse(file)).fingerprint ?? 1
  } catch {
    throw serverError(`${verb}: Value does not seems like a valid, JSON formatted encryption key!`)
  }
  return { 'encryption-key': file }
}

function activateEverywhere(call: ApiCall, storage: Storage): void {
  storage.offlineOn.clear()
  for (const node of call.world.nodes.values())
    if (activationError(call, storage, node) !== null) storage.offlineOn.add(node.name)
}

async function add(call: ApiCall): Promise<Row> {
  const verb = 'create storage failed'
  const id = call.needed('storage')
  const type = storageKinds.find((kind) => kind === call.text('type'))
  if (type === undefined)
    throw serverError(`${verb}: storage type '${call.needed('type')}' is not played by the simulator`)
  const missing = fixed[type]?.find((key) => call.text(key) === undefined)
  if (missing !== undefined) throw serverError(`missing value for required option '${missing}'`)
  await needStorageFile(call, verb)
  if (call.world.storages.has(id)) throw serverError(`${verb}: storage ID '${id}' already defined`)
  const nodes = call.list('nodes')
  const isServer = type === 'nfs' || type === 'cifs' || type === 'pbs'
  const { backupServer } =
    [...call.world.storages.values()].find(
      ({ config }) => config.server === call.text('server') && config.datastore === call.text('datastore'),
    ) ?? {}
  const storage = makeStorage(
    {
      id,
      type,
      content: call.text('content') ?? (type === 'pbs' ? 'backup' : 'images'),
      total: (isServer ? 4096 : 200) * 1024 ** 3,
      used: 1024 ** 3,
      config: { ...((type === 'nfs' || type === 'cifs') && { path: `/mnt/pve/${id}` }), ...settingsIn(call) },
      disabled: call.flag('disable'),
      ...(backupServer && { backupServer }),
      ...(nodes.length > 0 ? { nodes } : {}),
      ...(call.flag('shared') ? { shared: true } : {}),
    },
    call.world.now(),
  )
  const config = storeKey(call, storage, verb)
  // Only the node that answers tries the storage, and only if it is one of the storage's nodes.
  const error = isOnNode(storage, call.node.name) && !storage.disabled && activationError(call, storage, call.node)
  if (error) throw serverError(`${verb}: ${error}`)
  activateEverywhere(call, storage)
  findSurvivingVolumes(call.world, storage)
  call.world.storages.set(id, storage)
  call.world.touch()
  return { storage: id, type, ...((type === 'pbs' || call.text('prune-backups') !== undefined) && { config }) }
}

async function update(call: ApiCall): Promise<Row> {
  const verb = 'update storage failed'
  const storage = call.world.storage(call.needed('storage'))
  await needStorageFile(call, verb)
  requireListDigest(call, storageDigestOf(call.world.storages.values()))
  const settings = settingsIn(call)
  const removed = call.list('delete')
  const required = removed.find((key) => fixed[storage.type]?.includes(key))
  if (required !== undefined) throw serverError(`${verb}: unable to delete required option '${required}'`)
  const config = storeKey(call, storage, verb)
  storage.content = call.text('content') ?? storage.content
  if (call.params.disable !== undefined) storage.disabled = call.flag('disable')
  if (call.params.shared !== undefined) storage.shared = call.flag('shared')
  const nodes = call.list('nodes')
  if (nodes.length > 0) storage.nodes = nodes
  for (const key of removed) {
    if (key === 'disable') storage.disabled = false
    else if (key === 'shared') storage.shared = false
    else if (key === 'nodes') storage.nodes = undefined
    else delete storage.config[key]
  }
  Object.assign(storage.config, settings)
  // PVE saves these without trying them.
  if (call.text('password') !== undefined || 'is_mountpoint' in settings || removed.includes('is_mountpoint'))
    activateEverywhere(call, storage)
  // pvestatd no longer polls a disabled storage, so it recovers from a hang.
  if (storage.disabled) for (const node of call.world.nodes.values()) node.hanging.delete(storage.id)
  call.world.touch()
  return { storage: storage.id, type: storage.type, ...(storage.type === 'pbs' && { config }) }
}

async function remove(call: ApiCall): Promise<null> {
  const id = call.needed('storage')
  await needStorageFile(call, 'delete storage failed')
  if (!call.world.storages.delete(id)) throw serverError(`delete storage failed: storage '${id}' does not exist`)
  call.world.touch()
  return null
}

/** pve-storage: src/PVE/API2/Storage/Config.pm */
export const storageConfigHandlers: Handlers = {
  'POST /storage': add,
  'PUT /storage/{storage}': update,
  'DELETE /storage/{storage}': remove,
}
