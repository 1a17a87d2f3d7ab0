import { readPath } from '@steward/pve-client'
import { ReadRefused, type PveReader } from '@steward/runbooks'
import { unixSeconds } from '../../../runtime/clock.ts'
import { hasPrivilegeAt } from '../../../pve/permissions/visibility.ts'
import { guestUpdateReader } from '../../guest-updates/reader.ts'
import { noGuestUpdates } from '../../guest-updates/reader-sources.ts'
import { restoreTestReader } from '../../restore-tests/reader.ts'
import { toEngineError } from '../execute/errors.ts'
import { backupReader } from './backup-jobs.ts'
import { backupReads } from './backups.ts'
import { readStateBeforeFirstPoll } from './before-first-poll.ts'
import { clusterReader } from './cluster.ts'
import { guestReader } from './guest/guest.ts'
import { startReads } from './guest/start-reads.ts'
import { vmidReads } from './guest/vmids.ts'
import { nodeReader } from './node.ts'
import { findOwnLocation } from '../../../pve/clusters/own-location.ts'
import type { ReaderContext, ReaderDeps } from './reader-context.ts'
import { safetyReader } from './safety.ts'
import { spaceReader } from './space.ts'
import { storageReader } from './storage.ts'
import { taskReader } from './tasks.ts'

/** Reads PVE for a run, at that moment and with the permissions of the user whose run it is. */
export function createPveReader({
  cluster,
  user,
  clock,
  api,
  clusterView,
  shared,
  ownerAccess,
  onGuest = () => {},
  hide = (text) => text,
  shell = () => Promise.resolve(null),
  reach = () => Promise.reject(new ReadRefused('this reader cannot connect to other targets')),
  entry = null,
  outside,
  trustFor = () => null,
  promised = () => Promise.resolve(new Set()),
  savedWith = () => Promise.resolve({ networks: {}, running: [] }),
  changesOf = () => Promise.resolve([]),
  saveScreenshot = () => Promise.reject(new ReadRefused('a plan takes no screenshot')),
  guestUpdates = noGuestUpdates,
}: ReaderDeps): PveReader {
  const translateErrors: ReaderContext['translateErrors'] = async (read) => {
    try {
      return await read()
    } catch (error) {
      const trouble = toEngineError(error)
      if (trouble instanceof Error) trouble.message = hide(trouble.message)
      throw trouble
    }
  }
  const clusterState = () => clusterView().poller.clusterState()
  const context: ReaderContext = {
    api,
    translateErrors,
    fetchData: (name, args, options) => translateErrors(async () => (await api().call(name, args, options)).data),
    clock,
    cluster,
    clusterView,
    shared,
    user,
    clusterState,
    unread: readStateBeforeFirstPoll({ api, translateErrors, clock, clusterState }),
    may: (path, privilege) => hasPrivilegeAt(cluster.userAccess.get(user)?.permissions ?? {}, path, privilege),
  }
  const backups = backupReads({ api, clusterView, owner: cluster, user })
  const starts = startReads(context)
  const vmids = vmidReads({ api, clusterView, promised, may: context.may, isInBatch: shared !== undefined })

  const clusterReads = clusterReader(context, { entry, vmids, savedWith, changesOf })

  return {
    get: (path, ...[args]) => translateErrors(() => readPath(api(), path, args)),
    backup: backupReader(context),
    cluster: clusterReads,
    safety: safetyReader(context, clusterReads, ownerAccess),
    guest: guestReader(context, { onGuest, backups, shell, starts, vmids }),
    node: nodeReader(context, { onGuest, shell, starts }),
    storage: storageReader(context, { backups, starts }),
    space: spaceReader(context),
    restoreTest: restoreTestReader(context, saveScreenshot),
    guestUpdate: guestUpdateReader(context, { shell, sources: guestUpdates }),
    task: taskReader(context, hide),
    at: async (target) => createPveReader({ ownerAccess, ...(await reach(target)), clock, hide, reach, outside }),
    may: context.may,
    user,
    entry,
    outside,
    trustFor,
    get self() {
      return findOwnLocation(clusterView().poller)
    },
    now: () => unixSeconds(clock),
  }
}
