import { defineAdHocBatch } from './ad-hoc-batch.ts'
import { membershipLock } from './cluster/create.ts'
import * as catalogue from './catalogue.ts'
import type { Runbook } from './define-runbook.ts'
import type { RunRecord } from './engine/record.ts'
import { guestCloudInitSettings } from './guest/config/cloud-init-settings.ts'
import { guestConfig } from './guest/config/edit.ts'
import { resources } from './lists/resources.ts'
import { guestDeviceAdd } from './hardware/device.ts'
import { formRunbooksOf } from './resource/form-runbooks.ts'
import { guestBindMount } from './settings/bind-mount.ts'
import { guestContainerDevice } from './settings/container-device.ts'
import { guestDiskOptions } from './settings/disk-options.ts'
import { guestFeatures } from './settings/features.ts'
import { guestSystemDrive } from './settings/system-drive.ts'
import { withReboot } from './settings/with-reboot.ts'
import type { Json } from './text.ts'
import { definePreparedChange } from './prepared-change.ts'
import type { ClusterStop, ServerTraits } from './server-traits.ts'

const mayNeedReboot = [
  guestConfig,
  guestFeatures,
  guestBindMount,
  guestContainerDevice,
  guestDiskOptions,
  guestSystemDrive,
  guestDeviceAdd,
  guestCloudInitSettings,
]

/** All runbooks except the one for ad-hoc batches. Sorted, because a bundle has its exports in another order. */
export const runbooks: readonly Runbook[] = [
  ...Object.values(catalogue),
  ...mayNeedReboot.map(withReboot),
  ...resources.flatMap(formRunbooksOf),
  definePreparedChange(requireRunbook),
].toSorted((a, b) => (a.id < b.id ? -1 : 1))

export const adHocBatch: Runbook = defineAdHocBatch(serverTraitsOf)

/** Tests of the engine add runbooks of their own. */
export const runbooksById = new Map<string, Runbook>([...runbooks, adHocBatch].map((book) => [book.id, book]))
export const findRunbook = (id: string): Runbook | null => runbooksById.get(id) ?? null

/** A stored run may name a runbook that no longer exists. */
export function serverTraitsOf(id: string): ServerTraits {
  return findRunbook(id)?.traits ?? {}
}

function requireRunbook(id: string): Runbook {
  const book = findRunbook(id)
  if (!book) throw new TypeError(`there is no runbook ${id}`)
  return book
}

/** Whether a run changes votes or members. These are rarely polled, so they are read again after such a run. */
export function changesMembership({ runbook, input }: { runbook: string; input: Json }): boolean {
  const { kind, id } = findRunbook(runbook)?.subject(input) ?? {}
  return serverTraitsOf(runbook).changesMembership ?? (kind === membershipLock.kind && id === membershipLock.id)
}

/** Null unless the run takes all nodes and guests down. */
export const clusterStopOf = (run: RunRecord): ClusterStop | null =>
  (run.facts !== null && serverTraitsOf(run.runbook).stopsCluster?.(run.facts, run)) || null

/** Whether the run protects against an outage that has begun. */
export const isEmergency = ({ runbook, facts }: RunRecord): boolean =>
  facts !== null && (serverTraitsOf(runbook).emergency?.isNow(facts) ?? false)
