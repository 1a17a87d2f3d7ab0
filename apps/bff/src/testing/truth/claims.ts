import type { FindingRow, GuestRow } from '@steward/contracts'
import { guestVerdict, storageVerdict } from '@steward/verdicts'
import { cluster, params } from '../../changes/runs/testing/world.ts'
import { board, type Lab } from './lab.ts'
import { standingAlarms } from './messages.ts'
import type { Mismatch, Truth } from './truth.ts'

/** The delays that docs/guide/problems.md states, in seconds: until pages show a fault, and until it is a problem. */
const delays: Readonly<Record<string, { shown: number; problem: number }>> = {
  service: { shown: 200, problem: 200 },
  network: { shown: 200, problem: 200 },
  boot: { shown: 200, problem: 200 },
  stopped: { shown: 60, problem: 720 },
  frozen: { shown: 300, problem: 420 },
  offline: { shown: 180, problem: 180 },
  storage: { shown: 180, problem: 180 },
  job: { shown: 900, problem: 900 },
}
const delayOf = (fault: string) => delays[fault] ?? { shown: 60, problem: 120 }
/** A notification follows its problem within this time, and views that are built apart agree within it. */
const lagSec = 90
const recoverySec = 300

/** Everything that Steward reports to its users. */
async function readClaims({ world: { root }, messages }: Lab) {
  const findings = (await root.call('listFindings', { params })).rows
  return {
    guests: (await root.call('listGuests', { params })).rows,
    nodes: (await root.call('listNodes', { params })).rows,
    storages: (await root.call('listStorages', { params })).rows,
    problems: findings.filter(({ state, severity }) => state === 'open' && severity !== 'notice'),
    tiles: (await root.call('previewBoard', { body: board })).tiles,
    metrics: (await root.get(`/api/clusters/${cluster}/metrics`)).text,
    tally: (await root.call('listClusterLines'))[0]?.state?.backups,
    alarms: standingAlarms(messages),
  }
}
type Claims = Awaited<ReturnType<typeof readClaims>>

/** Compares what Steward says now with the truth, and with what it says elsewhere. */
export async function findMismatches(lab: Lab): Promise<Mismatch[]> {
  const claims = await readClaims(lab)
  const truth = await lab.truth()
  for (const { vmid, fault } of truth.guests) if (fault === null) lab.turnedOff.delete(vmid)
  return [
    ...truth.guests.flatMap((guest) => ofGuest(guest, claims, lab.turnedOff.has(guest.vmid))),
    ...truth.nodes.flatMap((node) => ofNode(node, claims)),
    ...truth.storages.flatMap((storage) => ofStorage(storage, claims)),
    ...truth.undeliveredJobs.flatMap((job) => ofUndeliveredJob(job, claims)),
    ...(await ofDamagedBackups(lab, truth)),
  ]
}

type Broken = {
  name: string
  fault: string
  /** For each view, whether it calls the object fine. */
  views: Readonly<Record<string, boolean>>
  isAbout: (problem: FindingRow) => boolean
  /** Matches a notification about the object or its cause. */
  alarm: RegExp
}

function falseAllClears({ name, fault, views, isAbout, alarm }: Broken, { problems, alarms }: Claims): Mismatch[] {
  const { shown, problem } = delayOf(fault)
  const own = problems.filter(isAbout)
  // A consequence is notified through its cause.
  const isNotified = alarms.some((text) => alarm.test(text) || own.some(({ under }) => under !== null))
  return [
    ...Object.entries(views).map(([view, isFine]) => [isFine, `${view} calls it fine`, shown] as const),
    [own.length === 0, 'no problem is open', problem] as const,
    [!isNotified, 'no notification stands', problem + lagSec] as const,
  ].flatMap(([applies, text, toleratedSec]) => (applies ? { text: `${name} (${fault}): ${text}`, toleratedSec } : []))
}

const names = ({ subject }: FindingRow, kind: string, id: string | number) =>
  subject.kind === kind && subject.id.split('/').includes(String(id))
const isUp = ({ metrics }: Claims, metric: string, id: string) =>
  new RegExp(`^${metric}\\{id="[^"]*${id}"[^}]*\\} 1$`, 'm').test(metrics)
const works = (row: GuestRow) => guestVerdict(row).state === 'works'

function ofGuest(
  { vmid, name, node, fault }: Truth['guests'][number],
  claims: Claims,
  isTurnedOff: boolean,
): Mismatch[] {
  const views = {
    'the list': claims.guests.some((row) => row.vmid === vmid && works(row)),
    'the board': claims.tiles.some((tile) => tile.name === String(vmid) && tile.state === 'works'),
    'the metric': isUp(claims, 'steward_guest_works', `/${vmid}`),
  }
  const found: Mismatch[] = []
  if (new Set(Object.values(views)).size > 1)
    found.push({ text: `${name}: views disagree, ${JSON.stringify(views)}`, toleratedSec: lagSec })
  // A user's own stop is no outage, but the guest does not work either.
  if (isTurnedOff && fault === 'stopped')
    return Object.values(views).includes(true)
      ? [{ text: `${name} is off, but a view calls it fine`, toleratedSec: delayOf(fault).shown }]
      : []
  const isAbout = (problem: FindingRow) =>
    // The copy that a failed restore test leaves behind is a problem of Steward.
    names(problem, 'guest', vmid) ||
    names(problem, 'steward', vmid) ||
    names(problem, 'node', node) ||
    (fault === 'storage' && problem.area === 'storage') ||
    problem.rule.startsWith('quorum-')
  // A guest whose web page still answers works for its users.
  if (fault === 'storage' && claims.guests.some((row) => row.vmid === vmid && row.pageCheck?.state === 'up'))
    return found
  if (fault !== null)
    return [
      ...found,
      ...falseAllClears(
        {
          name,
          fault,
          views,
          isAbout,
          alarm: RegExp(`${name}|${vmid}|${node}|quorum${fault === 'storage' ? '|[Ss]torage' : ''}`),
        },
        claims,
      ),
    ]
  if (claims.tiles.some((tile) => tile.name === String(vmid) && tile.state === 'broken'))
    found.push({ text: `${name} works, but its tile is red`, toleratedSec: recoverySec })
  return found
}

function ofNode({ name, fault }: Truth['nodes'][number], claims: Claims): Mismatch[] {
  if (fault === null) return []
  const views = {
    'the list': claims.nodes.some((row) => row.name === name && row.state === 'online'),
    'the metric': isUp(claims, 'pve_up', `node/${name}`),
  }
  const isAbout = (problem: FindingRow) => names(problem, 'node', name) || problem.rule.startsWith('quorum-')
  const broken = { name, fault, views: fault === 'off' ? views : {}, isAbout, alarm: RegExp(`${name}|quorum`) }
  return falseAllClears(broken, claims)
}

function ofStorage({ name, fault }: Truth['storages'][number], claims: Claims): Mismatch[] {
  if (fault === null) return []
  const usable = claims.storages.filter((row) => row.storage === name && storageVerdict(row).state === 'usable')
  const views = {
    'the list': usable.some(({ used, max }) => (used ?? 0) < (max ?? 0) * 0.99),
    'the metric': fault === 'offline' && isUp(claims, 'pve_up', `/${name}`),
  }
  const isAbout = (problem: FindingRow) => names(problem, 'storage', name)
  return falseAllClears({ name, fault, views, isAbout, alarm: RegExp(name) }, claims)
}

function ofUndeliveredJob(name: string, claims: Claims): Mismatch[] {
  const { failed = 0, older = 0, unknown = 0 } = claims.tally ?? {}
  const views = { 'the overview': failed + older + unknown === 0 }
  const isAbout = ({ area }: FindingRow) => area === 'backup'
  return falseAllClears({ name, fault: 'job', views, isAbout, alarm: /backup/i }, claims)
}

async function ofDamagedBackups({ world, testedBackups }: Lab, truth: Truth): Promise<Mismatch[]> {
  const known = truth.backups.filter(({ volid, damaged }) => damaged && testedBackups.has(volid))
  if (known.length === 0) return []
  const { guests } = await world.root.call('readBackupHistory', { params, query: {} })
  return guests
    .flatMap(({ backups }) => backups)
    .filter(({ volid, failedRestoreTest }) => !failedRestoreTest && known.some((backup) => backup.volid === volid))
    .map(({ volid }) => ({ text: `${volid} failed its test: Backups calls it good`, toleratedSec: lagSec }))
}
