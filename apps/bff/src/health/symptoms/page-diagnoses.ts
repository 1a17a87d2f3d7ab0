import type { GuestCause, GuestDiagnosis, PageCheck } from '@steward/contracts'
import type { InternalRuleInput, PageDiagnosis } from '@steward/diagnostics'
import { guestVerdict } from '@steward/verdicts'
import PQueue from 'p-queue'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { emptyInternalInput } from '../problems/rule-inputs.ts'
import { fullAccess, type AccessFilter } from '../../pve/permissions/visibility.ts'
import type { PageMonitor } from '../web-checks/monitor.ts'
import { diagnoseUnattended } from './unattended.ts'

/** One cause may be repaired while another keeps the page down. */
const repeatSec = 900

/** A problem is shown to everybody who may see its guest, so its cause names no other guest. */
const onlyGuest = (vmid: string): AccessFilter => ({
  ...fullAccess,
  row: { ...fullAccess.row, guests: (row) => (row.id === vmid ? row : null) },
})

function causeOfPage({ causes, symptoms }: GuestDiagnosis): GuestCause | null {
  const follows = symptoms.some(({ symptom, state }) => symptom === 'page' && state === 'same-cause')
  return (
    causes.find(({ symptom }) => (follows ? symptom === 'boot' || symptom === 'network' : symptom === 'page')) ?? null
  )
}

type Input = InternalRuleInput['pageDiagnoses']
type Deps = { clock: Clock; log: Log; pages: Pick<PageMonitor, 'probeGuest'> }

/** The rule input with the cause of each page that is down. Reading it starts the diagnoses that are due. */
export function createPageDiagnoses({ clock, log, pages }: Deps): (cluster: Cluster | null) => Input {
  const queue = new PQueue({ concurrency: 2 })
  const inputs = new WeakMap<Cluster, Input>()
  const inputOf = (cluster: Cluster) => inputs.get(cluster) ?? emptyInternalInput.pageDiagnoses

  function store(cluster: Cluster, vmid: string, entry: PageDiagnosis | null): void {
    const value = new Map(inputOf(cluster).value)
    if (entry) value.set(vmid, entry)
    else value.delete(vmid)
    inputs.set(cluster, { ...inputOf(cluster), value, readAt: unixSeconds(clock) })
  }

  async function diagnose(cluster: Cluster, vmid: string, entry: PageDiagnosis, check: PageCheck): Promise<void> {
    const isWanted = () => inputOf(cluster).value.get(vmid) === entry
    if (!isWanted()) return
    // Another request could take all the time that the notification waits.
    const probeGuest = (id: string) => pages.probeGuest(id, vmid, check)
    const found = await diagnoseUnattended({ cluster, clock, pages: { probeGuest } }, vmid, onlyGuest(vmid)).catch(
      (error: unknown) => {
        log.info({ cluster: cluster.record.id, vmid, reason: String(error) }, 'a failing page could not be diagnosed')
        return null
      },
    )
    if (!isWanted()) return
    store(cluster, vmid, { ...entry, isRunning: false, cause: found && causeOfPage(found) })
    cluster.showChange()
  }

  return (cluster) => {
    if (!cluster?.record.token) return emptyInternalInput.pageDiagnoses
    const now = unixSeconds(clock)
    const known = inputOf(cluster).value
    for (const vmid of new Set([...known.keys(), ...cluster.webPages.all().map((page) => page.vmid)])) {
      const [guest, last] = [cluster.guest(vmid), known.get(vmid)]
      const check = guest && guestVerdict(guest).reason === 'web-page' ? guest.pageCheck : null
      if (!check && last) store(cluster, vmid, null)
      if (!check || (last?.status === check.status && now - last.startedAt < repeatSec)) continue
      const entry = {
        status: check.status,
        startedAt: now,
        isRunning: true,
        cause: last?.status === check.status ? last.cause : null,
      }
      store(cluster, vmid, entry)
      // The rules have not seen the state yet that this input is read for.
      void Promise.resolve().then(() => queue.add(() => diagnose(cluster, vmid, entry, check)))
    }
    return inputOf(cluster)
  }
}
