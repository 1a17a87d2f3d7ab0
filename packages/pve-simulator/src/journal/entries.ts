import { noise } from '../sim/random.ts'
import type { Node } from '../world/node.ts'
import type { World } from '../world/world.ts'
import {
  bootEntries,
  downtimesOf,
  type JournalEntry,
  loggedEventsOf,
  firstBootOf,
  journalErasedAt,
  linkDownMessage,
  serviceEntries,
} from './events.ts'

const hour = 3600
/** Routine journal entries go back this many seconds. */
const routineSeconds = 8 * 24 * hour

type Routine = Omit<JournalEntry, 'time'> & { every: number }

/** The lines that daemons write all day, or repeat about a fault. */
function routinesOf(world: World, node: Node): Routine[] {
  const failing = (node.description.disks ?? []).filter(({ health }) => health === 'FAILED')
  const cron = { every: hour, unit: 'cron', source: 'CRON[20417]' }
  return [
    { ...cron, text: 'pam_unix(cron:session): session opened for user root(uid=0) by root(uid=0)' },
    { ...cron, text: '(root) CMD (cd / && run-parts --report /etc/cron.hourly)' },
    { ...cron, text: 'pam_unix(cron:session): session closed for user root' },
    { every: 2 * hour, unit: 'pveproxy', source: 'pveproxy[1210]', text: 'starting 1 worker(s)' },
    { every: 7 * hour, unit: 'chrony', source: 'chronyd[790]', text: 'Selected source 192.168.1.1' },
    ...(world.cluster
      ? [
          {
            every: hour + 1,
            unit: 'pve-cluster',
            source: 'pmxcfs[801]',
            text: '[dcdb] notice: data verification successful',
          },
        ]
      : []),
    ...failing.flatMap(({ devpath }) => [
      {
        every: hour / 2,
        unit: 'smartmontools',
        source: 'smartd[655]',
        text: `Device: ${devpath}, FAILED SMART self-check. BACK UP DATA NOW!`,
      },
      {
        every: 3 * hour,
        unit: 'kernel',
        source: 'kernel',
        text: `I/O error, dev ${devpath.replace('/dev/', '')}, sector 1953520 op 0x0:(READ)`,
      },
    ]),
  ]
}

function routineEntries(world: World, node: Node): JournalEntry[] {
  const now = world.seconds()
  const from = Math.max(firstBootOf(node).time + 1, now - routineSeconds)
  const entries: JournalEntry[] = []
  for (const { every, ...entry } of routinesOf(world, node)) {
    const phase = Math.floor(noise(node.seed, every) * every)
    for (let time = Math.ceil((from - phase) / every) * every + phase; time <= now; time += every)
      entries.push({ ...entry, time })
  }
  return entries.filter(({ time }) => !downtimesOf(node).some((down) => time >= down.from && time <= down.to))
}

/** Tasks are taken from the node's own list, which also has those from before the simulation began. */
function taskEntries(world: World, node: Node): JournalEntry[] {
  return (world.tasks.byNode.get(node.name) ?? []).flatMap(({ authid, upid, starttime, endtime, status }) => {
    const entry = (time: number, text: string) => ({ time, unit: 'pvedaemon', source: 'pvedaemon[1100]', text })
    const started = entry(starttime, `<${authid}> starting task ${upid}`)
    return endtime === undefined ? [started] : [started, entry(endtime, `<${authid}> end task ${upid} ${status ?? ''}`)]
  })
}

/** Nodes that were lost before the simulation began. */
const lostEntries = (world: World): JournalEntry[] =>
  world
    .members()
    .filter(({ description }) => description.offFor !== undefined)
    .map((lost) => ({
      time: Math.floor(downtimesOf(lost)[0]?.from ?? lost.lostAt / 1000),
      unit: 'corosync',
      source: 'corosync[812]',
      text: linkDownMessage(lost.id),
    }))

const clusterLogEntries = (world: World, node: Node): JournalEntry[] =>
  world.log
    .filter((entry) => entry.node === node.name && !/^(starting|end) task /.test(entry.msg))
    .map(({ time, tag, pid, user, msg }) => ({ time, unit: tag, source: `${tag}[${pid}]`, text: `<${user}> ${msg}` }))

/**
 * A node's journal, oldest first. The messages were not recorded, and only resemble those of the real programs. The
 * current second is omitted, because the order of its entries may still change.
 */
export function journalOf(world: World, node: Node): JournalEntry[] {
  const boot = firstBootOf(node)
  const failedAtBoot = Object.keys(node.description.services ?? {})
    .filter((service) => node.services.get(service) !== 'running')
    .filter((service) => !loggedEventsOf(node).some(({ unit, source }) => unit === service && source === 'systemd[1]'))
  const erasedAt = journalErasedAt(node)
  const installedAt = erasedAt === 0 ? 0 : (downtimesOf(node).find(({ to }) => to >= erasedAt)?.to ?? erasedAt)
  return [
    ...bootEntries(node, boot.time, boot.kernel),
    ...failedAtBoot.flatMap((service) => serviceEntries(node, service, Math.max(boot.time, startOf(world) - 60))),
    ...routineEntries(world, node),
    ...taskEntries(world, node),
    ...clusterLogEntries(world, node),
    ...lostEntries(world),
    ...loggedEventsOf(node),
    ...hangingEntries(world, node),
  ]
    .filter(({ time }) => time > installedAt && time < world.seconds())
    .toSorted((a, b) => a.time - b.time)
}

const starts = new WeakMap<World, number>()
/** When a journal was first read. Faults that a scenario starts with are logged from then on. */
function startOf(world: World): number {
  const start = starts.get(world) ?? world.seconds()
  starts.set(world, start)
  return start
}

/** pvestatd complains in each of its rounds. */
function hangingEntries(world: World, node: Node): JournalEntry[] {
  const first = startOf(world) - 120
  const rounds = Math.floor((world.seconds() - first) / 10)
  return [...node.hanging].flatMap((id) =>
    Array.from({ length: Math.min(rounds, 10_000) }, (_, round) => ({
      time: first + round * 10,
      unit: 'pvestatd',
      source: 'pvestatd[1043]',
      text: `unable to activate storage '${id}' - got timeout`,
    })),
  )
}
