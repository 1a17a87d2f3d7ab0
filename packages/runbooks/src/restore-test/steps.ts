import type { TranslatableMessage } from '@steward/contracts'
import { formatDisplaySize, parseVolume } from '@steward/pve-format'
import { pveshAct } from '../acts.ts'
import { takesSpace } from '../effect.ts'
import { polled } from '../guest-update/update-context.ts'
import type { PveReader } from '../pve-reader.ts'
import { ReadFailed } from '../reader/errors.ts'
import { say } from '../say.ts'
import { copyName, isTestCopy, testPool, testVmids } from '../shared/guest/test-copy.ts'
import type { Step } from '../step.ts'
import { text, type OutputLookup } from '../text.ts'
import { unsafeSettings } from './copy.ts'
import { explainRestoreLog } from './failure.ts'
import { freeMemoryOn, hasMemoryFor, isStartable, type TestInput, type TestReadings } from './readings.ts'
import { copyMark, copyVmid, stoppedMessage, storageProblem, whyStopped, type Test } from './test-context.ts'
import { resultStep, watchStep } from './watch.ts'
import { filledStorageProblem, readSpaceDoubt } from '../guest/backup/full-storage.ts'

export function testSteps(
  _: TestInput,
  { guest: original, backup, copy: plan }: TestReadings,
  known: OutputLookup,
): Step[] {
  if (!original || !backup || !plan) throw new TypeError('steps were requested for a test without a backup')
  const test: Test = {
    original,
    backup,
    plan,
    known,
    location: () => ({ kind: original.kind, node: original.node, vmid: known(copyVmid) }),
    async findCopy(pve) {
      const guest = await pve.guest.find(known(copyVmid))
      if (!guest || (await pve.guest.pool(guest.vmid)) !== testPool) return null
      const { values } = await pve.guest.config(guest)
      return values['description']?.includes(known(copyMark)) ? guest : null
    },
  }
  return [
    allocateStep(test),
    ...(backup.protected ? [] : [protectStep(test)]),
    restoreStep(test),
    ...(plan.deleted.length > 0 ? [disconnectStep(test)] : []),
    readBackStep(test),
    ...(isStartable(plan) ? [startStep(test), watchStep(test), stopStep(test)] : []),
    ...(plan.waitsForJobs ? [waitForJobStep(test)] : []),
    removeStep(test),
    ...(backup.protected ? [] : [unprotectStep(test)]),
    resultStep(test),
  ]
}

const copyPath = ({ original: { node, kind } }: Test) => ({ node, kind, vmid: copyVmid })
const taskOf = (...types: string[]) => ({ types, id: text`${copyVmid}` })

/** A backup job for all guests may lock the copy for hours. Of a stopped container, PVE only says that it is off. */
const retryWhileLocked: NonNullable<Step['retry']> = async ({ words }) =>
  /is locked|can't lock file|not running/.test(words)
    ? { says: say('restore-test.locked'), afterSec: 30, times: 1440 }
    : null

/** A Backup Server that went away during the test may only return for the next night's job. */
const retryWhileStorageAway: NonNullable<Step['retry']> = async ({ words }) =>
  /is not online|error fetching datastores|Can't connect|read timeout|Status read failed/.test(words)
    ? { says: say('restore-test.waits-for-storage'), afterSec: 60, times: 1500 }
    : null

const unlessOurs = (test: Test) => async (pve: PveReader) =>
  (await test.findCopy(pve)) ? null : say('restore-test.not-ours', { vmid: test.known(copyVmid) })

/** The VMID is saved before anything is created, so that a restart of Steward still finds the copy. */
function allocateStep({ original }: Test): Step {
  async function freeVmid(pve: PveReader): Promise<number | null> {
    const vmids = Array.from({ length: testVmids.last - testVmids.first + 1 }, (_, at) => testVmids.first + at)
    const referenced = new Set((await pve.cluster.vmidReferences(vmids)).found.map(({ vmid }) => vmid))
    for (const vmid of vmids)
      if (
        !referenced.has(vmid) &&
        (await pve.guest.ownerOf(vmid)) === null &&
        (await pve.cluster.vmidRefusal(vmid)) === null
      )
        return vmid
    return null
  }
  return {
    id: 'allocate',
    title: say('template.allocate'),
    act: null,
    async verify(pve) {
      if ((await freeVmid(pve)) !== null) return null
      const isForbidden = (await pve.cluster.vmidRefusal(testVmids.last)) !== null
      return say(isForbidden ? 'restore-test.vmids-forbidden' : 'restore-test.no-vmid', testVmids)
    },
    waitSec: 0,
    outputs: {
      vmid: async (pve) => (await freeVmid(pve)) ?? testVmids.last,
      mark: async (pve) => `${original.vmid}-${pve.restoreTest.randomId()}`,
    },
    undo: 'nothing-to-undo',
  }
}

function protection({ original: { node }, backup: { volid } }: Test, isProtected: boolean) {
  const storage = parseVolume(volid)?.storage ?? ''
  const isDone = async (pve: PveReader) => {
    try {
      const files = await pve.storage.files({ node, storage, content: 'backup' })
      return (files.find((file) => file.volid === volid)?.protected ?? false) === isProtected
    } catch (error) {
      if (error instanceof ReadFailed) return false
      throw error
    }
  }
  const parameters = { protected: isProtected ? '1' : '0' }
  return {
    act: pveshAct('PUT /nodes/{node}/storage/{storage}/content/{volume}', {
      path: { node, storage, volume: volid },
      parameters,
    }),
    isAlreadyDone: isDone,
    verify: async (pve) =>
      (await isDone(pve)) ? null : say(isProtected ? 'restore-test.unprotected' : 'restore-test.still-protected'),
    undo: 'nothing-to-undo',
  } satisfies Partial<Step>
}

/** Optional, because a storage may limit the number of protected backups, or not allow it. */
const protectStep = (test: Test): Step => ({
  id: 'protect',
  title: say('restore-test.step-protect'),
  ...protection(test, true),
  optional: true,
})

const unprotectStep = (test: Test): Step => ({
  id: 'unprotect',
  title: say('restore-test.step-unprotect'),
  ...protection(test, false),
  always: true,
  reverts: 'protect',
  retry: retryWhileStorageAway,
})

function restoreStep(test: Test): Step {
  const { original, backup, plan, known } = test
  const { node, kind } = original
  const storage = plan.storage ?? ''
  const name = copyName(original.vmid)
  return {
    id: 'restore',
    title: say('restore-test.step-restore', { name, storage }),
    act: pveshAct('POST /nodes/{node}/{kind}', {
      path: { node, kind },
      parameters: {
        vmid: text`${copyVmid}`,
        ...(kind === 'qemu'
          ? { archive: backup.volid, name }
          : { ostemplate: backup.volid, restore: '1', hostname: name }),
        storage,
        pool: testPool,
        description: text`Temporary copy for a restore test by Steward: ${copyMark}`,
        ...plan.replaced,
      },
      task: taskOf('qmrestore', 'vzrestore'),
    }),
    effects: [
      { kind: 'relies-on-backup', node, volid: backup.volid },
      takesSpace({ node, storage }, 'copy', plan.diskBytes),
    ],
    guard: async (pve) =>
      (await pve.guest.ownerOf(known(copyVmid))) ? say('template.vmid-taken', { vmid: known(copyVmid) }) : null,
    // A copy that has lost writes says nothing about its backup.
    verify: async (pve) =>
      (await unlessOurs(test)(pve)) ?? filledStorageProblem(await readSpaceDoubt(pve, node, [storage])),
    explainFailure: (_, log) => (log ? explainRestoreLog(log, plan) : null),
    undo: 'nothing-to-undo',
  }
}

function disconnectStep(test: Test): Step {
  const { original, plan } = test
  return {
    id: 'disconnect',
    title: say('restore-test.step-disconnect'),
    act: pveshAct('PUT /nodes/{node}/{kind}/{vmid}/config', {
      path: copyPath(test),
      node: original.node,
      parameters: { delete: plan.deleted.join(',') },
    }),
    guard: unlessOurs(test),
    async verify(pve) {
      const { values } = await pve.guest.config(test.location())
      return notIsolated(plan.deleted.filter((key) => key in values))
    },
    retry: retryWhileLocked,
    undo: 'nothing-to-undo',
  }
}

const notIsolated = (keys: readonly string[]): TranslatableMessage | null =>
  keys.length === 0 ? null : say('restore-test.not-isolated', { names: keys.join(', ') })

/** Why the copy must not be started, judged by its configuration in PVE rather than by what was sent. */
async function isolationProblem(test: Test, pve: PveReader): Promise<TranslatableMessage | null> {
  const copy = await test.findCopy(pve)
  if (!copy) return say('restore-test.not-ours', { vmid: test.known(copyVmid) })
  const { values, pending } = await pve.guest.config(copy)
  const unsafe = [...unsafeSettings(copy.vmid, values), ...Object.keys(pending), ...(copy.ha.managed ? ['HA'] : [])]
  return notIsolated(unsafe.filter((key) => !test.plan.irremovable.includes(key)))
}

const readBackStep = (test: Test): Step => ({
  id: 'read-back',
  title: say('restore-test.step-read-back'),
  act: null,
  verify: (pve) => isolationProblem(test, pve),
  waitSec: 0,
  outputs: { digest: async (pve) => (await pve.guest.config(test.location())).digest },
  undo: 'nothing-to-undo',
})

function startStep(test: Test): Step {
  const { original, plan } = test
  const { node, kind } = original
  const isRunning = async (pve: PveReader) => (await test.findCopy(pve))?.status === 'running'
  async function memoryProblem(pve: PveReader): Promise<TranslatableMessage | null> {
    const free = await freeMemoryOn(node, pve)
    const sizes = { needed: formatDisplaySize(plan.memoryBytes), free: formatDisplaySize(free ?? 0) }
    return hasMemoryFor(plan, free) ? null : say('restore-test.no-memory', { node, ...sizes })
  }
  return {
    id: 'start',
    title: say('restore-test.step-start'),
    act: pveshAct('POST /nodes/{node}/{kind}/{vmid}/status/start', {
      path: copyPath(test),
      node,
      task: taskOf('qmstart', 'vzstart'),
    }),
    effects: [{ kind: 'starts-guest', node, guest: null, ...(kind === 'qemu' && { config: { values: plan.cpu } }) }],
    guard: async (pve) =>
      (await isolationProblem(test, pve)) ?? (await storageProblem(test, pve)) ?? memoryProblem(pve),
    verify: async (pve) => ((await isRunning(pve)) ? null : whyStopped(test, pve)),
    retry: retryWhileLocked,
    explainFailure: ({ words }) => (/startup for container '\d+' failed/.test(words) ? stoppedMessage(test) : null),
    undo: 'nothing-to-undo',
  }
}

function stopStep(test: Test): Step {
  const { node } = test.original
  const isOff = async (pve: PveReader) => ((await test.findCopy(pve))?.status ?? 'stopped') === 'stopped'
  return {
    id: 'stop',
    title: say('restore-test.step-stop'),
    act: pveshAct('POST /nodes/{node}/{kind}/{vmid}/status/stop', {
      path: copyPath(test),
      node,
      task: taskOf('qmstop', 'vzstop'),
    }),
    effects: [{ kind: 'stops-guest', node, guest: null }],
    always: true,
    // A backup in stop mode starts the copy again when it ends.
    isAlreadyDone: async (pve) => {
      const copy = await test.findCopy(pve)
      return !copy || (copy.status === 'stopped' && copy.lock !== 'backup')
    },
    guard: unlessOurs(test),
    verify: async (pve) => ((await isOff(pve)) ? null : stillThere(test)),
    retry: retryWhileLocked,
    undo: 'nothing-to-undo',
  }
}

/**
 * A job for all guests lists them when it begins, comes to the copy last, and fails if it is gone by then (pve-manager:
 * PVE/VZDump.pm, get_included_guests). Only a task for a single guest names what it backs up.
 */
function waitForJobStep(test: Test): Step {
  const mayIncludeCopy = async (pve: PveReader) =>
    (await pve.node.activeTasks(test.original.node)).some(
      ({ type, id }) => type === 'vzdump' && (id === '' || id === String(test.known(copyVmid))),
    )
  return {
    id: 'wait-for-job',
    title: say('restore-test.step-wait-for-job'),
    act: null,
    always: true,
    isNeeded: async (pve) => (await mayIncludeCopy(pve)) && (await test.findCopy(pve)) !== null,
    verify: polled(async (pve) => ((await mayIncludeCopy(pve)) ? say('restore-test.job-still-running') : null)),
    waitSec: 12 * 3600,
    optional: true,
    undo: 'nothing-to-undo',
  }
}

const stillThere = ({ known }: Test) => say('restore-test.still-there', { vmid: known(copyVmid) })

function removeStep(test: Test): Step {
  const { original, known } = test
  const { node } = original
  return {
    id: 'remove',
    title: say('restore-test.step-remove'),
    // `destroy-unreferenced-disks` would also delete another cluster's volumes with this VMID on a shared storage.
    act: pveshAct('DELETE /nodes/{node}/{kind}/{vmid}', {
      path: copyPath(test),
      node,
      parameters: { purge: '1' },
      task: taskOf('qmdestroy', 'vzdestroy'),
    }),
    effects: [{ kind: 'deletes-disks', guest: null, by: 'undo' }],
    always: true,
    reverts: 'restore',
    isAlreadyDone: async (pve) => (await test.findCopy(pve)) === null,
    guard: unlessOurs(test),
    verify: async (pve) => ((await pve.guest.find(known(copyVmid))) ? stillThere(test) : null),
    retry: retryWhileLocked,
    // After a failed restore PVE keeps an unnamed guest outside the pool, which the token may not remove. One with
    // a name is somebody else's, who has taken the VMID.
    async remark(pve) {
      const left = await pve.guest.find(known(copyVmid))
      return left && isTestCopy(left) ? say('restore-test.left-by-pve', { vmid: left.vmid }) : null
    },
    undo: 'nothing-to-undo',
  }
}
