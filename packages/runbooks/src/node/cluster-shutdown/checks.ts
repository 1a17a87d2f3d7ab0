import type { RunCheck } from '@steward/contracts'
import { advise, block, inform, listChecks, offering } from '../../define-runbook.ts'
import { say } from '../../say.ts'
import { joinGuestNames } from '../../shared/guest/read-guest.ts'
import { listNames } from '../../shared/list-names.ts'
import { quorateCheck } from '../../shared/quorum.ts'
import { haHandlingOf, keptGuestsOf, waitsForManager } from './order.ts'
import type { Readings, RunningGuest } from './readings.ts'
import { lateNodeSec } from './start-steps.ts'

/** The power goes at its time whatever a plan says, so these warnings hold back no scheduled shutdown. */

export function shutdownChecks(readings: Readings): RunCheck[] {
  const { running, offline, held, resumed = [], ceph, outsideStorages } = readings
  const locked = running.filter(({ lock, isLockLeftOver }) => lock !== null && !isLockLeftOver)
  return listChecks(
    quorateCheck(readings),
    running.flatMap(obstacleChecks),
    haChecks(readings),
    ownChecks(readings),
    (['gateway', 'dns'] as const).flatMap((service) => {
      const providers = running.filter(({ serves }) => serves.some((served) => served.service === service))
      const names = joinGuestNames(providers)
      return providers.length > 0 ? advise(service, say(`cluster-shutdown.no-${service}`, { names })) : []
    }),
    locked.length > 0 && advise('locked', say('cluster-shutdown.locked', { names: joinGuestNames(locked) })),
    offline.length > 0 && advise('offline', say('cluster-shutdown.offline', { names: listNames(offline) })),
    ceph === 'unknown' && advise('ceph', say('cluster-shutdown.ceph-unknown')),
    outsideStorages.length > 0 &&
      inform('storages', say('cluster-shutdown.outside', { names: listNames(outsideStorages) })),
    held.length > 0 && inform('held', say('cluster-shutdown.held', { names: joinGuestNames(held) })),
    resumed.length > 0 && inform('resumed', say('cluster-shutdown.resumed', { names: joinGuestNames(resumed) })),
    wayBackChecks(readings),
  )
}

function obstacleChecks({ vmid, name, lock, isLockLeftOver, hang }: RunningGuest): RunCheck[] {
  const [task] = hang?.tasks ?? []
  return listChecks(
    lock &&
      isLockLeftOver && {
        ...advise(
          `${vmid}/lock`,
          say(`cluster-shutdown.${survivesBoot(lock) ? 'lock-stays' : 'lock-left'}`, { name, lock }),
        ),
        ...offering('left-over-lock'),
      },
    task &&
      advise(
        `${vmid}/hang`,
        say(`cluster-shutdown.${hang?.endedBy ? 'hangs' : 'hangs-on'}`, { name, type: task.type, user: task.user }),
      ),
  )
}

/** A node that boots removes backup locks, and no others (docs/dev/pve-behaviour.md §5.1). */
const survivesBoot = (lock: string | null): boolean => lock !== 'backup'

/** The guests that PVE will refuse to start again. */
const lockedOutOf = ({ running }: Readings): RunningGuest[] =>
  running.filter(({ lock, isLockLeftOver }) => isLockLeftOver && survivesBoot(lock))

/** HA that is disarmed already cannot stop its guests, and PVE does not change the mode (pve-behaviour.md §14.7). */
function haChecks(readings: Readings): RunCheck[] {
  const { ha, running } = readings
  const guests = running.filter(({ isHa }) => isHa)
  const [first] = guests
  if (first && ha?.state === 'freeze') return [block('ha', say('safety.ha-kills', { names: joinGuestNames(guests) }))]
  if (first && ha?.state === 'ignore' && waitsForManager(ha.policy))
    return [block('ha', say('safety.ha-hangs', { node: first.node }))]
  if (ha?.state === 'freeze' || ha?.state === 'ignore') return [advise('ha', say('cluster-shutdown.ha-stays-disarmed'))]
  return listChecks(
    first &&
      haHandlingOf(readings).byRequest &&
      inform('ha', say('cluster-shutdown.ha-stops', { names: joinGuestNames(guests) })),
  )
}

function ownChecks(readings: Readings): RunCheck[] {
  const { self, nodes, ceph } = readings
  const kept = keptGuestsOf(readings)
  const manual = kept.filter(({ startsAtBoot }) => !startsAtBoot)
  const onShared = kept.filter(({ storages }) => storages.length > 0)
  const needed = kept.filter(({ vmid }) => vmid !== self.vmid)
  const proxied = nodes.flatMap(({ name, route }) => (route === 'proxied' ? name : []))
  return listChecks(
    self.node !== null && advise('self', say('cluster-shutdown.self', { node: self.node })),
    manual.map(({ vmid, kind, name }) => ({
      ...advise(`onboot-${vmid}`, say('cluster-shutdown.no-start-at-boot', { name })),
      command: `${kind === 'qemu' ? 'qm' : 'pct'} set ${vmid} --onboot 1`,
    })),
    ceph !== 'none' &&
      onShared.length > 0 &&
      advise('own-storage', say('cluster-shutdown.own-storage', { names: joinGuestNames(onShared) })),
    needed.length > 0 && inform('kept', say('cluster-shutdown.kept', { names: joinGuestNames(needed) })),
    proxied.length > 0 && inform('proxied', say('cluster-shutdown.proxied', { names: listNames(proxied) })),
  )
}

/** The nodes that Steward itself can wake while all are off. */
export const wakeableNodesOf = (readings: Readings): { name: string; mac: string }[] =>
  readings.self.node !== null || keptGuestsOf(readings).length > 0
    ? []
    : readings.nodes.flatMap(({ name, mac }) => (mac === null ? [] : { name, mac }))

function wayBackChecks(readings: Readings): RunCheck[] {
  const wakeable = wakeableNodesOf(readings)
  const byHand = readings.nodes.flatMap(({ name }) => (wakeable.some((node) => node.name === name) ? [] : name))
  return listChecks(
    inform(
      'way-back',
      byHand.length === 0
        ? say('cluster-shutdown.back-by-wake')
        : say('cluster-shutdown.back-by-hand', { names: listNames(byHand) }),
    ),
    lockedOutOf(readings).length === 0 && inform('all-back', say('cluster-shutdown.all-back')),
    readings.nodes.length > 1 && inform('late', say('cluster-shutdown.late-node', { minutes: lateNodeSec / 60 })),
    inform('sign-in', say('cluster-shutdown.sign-in')),
  )
}
