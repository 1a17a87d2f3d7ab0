import { holdFlock, powerOffFromInside, handleGuestExit, handleGuestStart } from '../guests/power.ts'
import { startGuest } from '../guests/start.ts'
import { runStates } from '../world/description.ts'
import { isRunning } from '../world/guest.ts'
import type { World } from '../world/world.ts'
import { finishJob } from './docker.ts'
import { guestOf, nodeOf, type WorldEvent } from './event-target.ts'
import { jsonFieldsOf, arrayField, numberField, stringField, type JsonFields } from './input.ts'
import { addSnapshot } from './snapshots.ts'

/**
 * Writes these fields into the guest: `state`, `lock` (null removes it), `behaviour`, `agent`, `node`, `disksOn`,
 * `diskUsed`, `config`.
 */
function setGuest(world: World, body: JsonFields): void {
  const guest = guestOf(world, body)
  const state = runStates.find((candidate) => candidate === stringField(body, 'state'))
  if (state === 'stopped') handleGuestExit(world, guest)
  else if (state !== undefined) {
    if (!isRunning(guest)) handleGuestStart(world, guest)
    guest.state = state
    if (state === 'io-error') guest.failedWrites = 3
  }
  guest.diskUsed = numberField(body, 'diskUsed') ?? guest.diskUsed
  if (body.lock === null) delete guest.config.lock
  else if (stringField(body, 'lock') !== undefined) guest.config.lock = stringField(body, 'lock') ?? ''
  for (const [key, value] of Object.entries(jsonFieldsOf(body.config))) {
    if (value === null) delete guest.config[key]
    else if (typeof value === 'string' || typeof value === 'number') guest.config[key] = value
  }
  const behaviours = ['obedient', 'ignores-acpi', 'frozen-qemu', 'writes-to-dead-storage', 'powers-off'] as const
  guest.behaviour = behaviours.find((behaviour) => behaviour === stringField(body, 'behaviour')) ?? guest.behaviour
  guest.agent =
    (['alive', 'refuses', 'dead'] as const).find((other) => other === stringField(body, 'agent')) ?? guest.agent
  guest.node = stringField(body, 'node') ?? guest.node
  guest.disksOn = stringField(body, 'disksOn') ?? guest.disksOn
  world.touch()
}

function startTask(world: World, body: JsonFields): { upid: string } {
  const node = nodeOf(world, body)
  const seconds = numberField(body, 'seconds')
  const endsAs = stringField(body, 'endsAs')
  const lines = arrayField(body, 'log').map(String)
  const upid = world.tasks.start(
    {
      node: node.name,
      type: stringField(body, 'taskType') ?? 'qmstart',
      id: stringField(body, 'id') ?? '',
      authid: stringField(body, 'user') ?? 'root@pam',
    },
    async (worker) => {
      const guest = world.guests.get(Number(stringField(body, 'id')))
      if (body.holdsLock === true && guest) await worker.lock(guest.flock, '')
      for (const line of lines) worker.log(line)
      if (seconds === undefined) await worker.forever()
      else await worker.sleep(seconds)
      if (endsAs !== undefined) throw new Error(endsAs)
    },
    startTimeOf(world, body),
  )
  return { upid }
}

/** `age` seconds ago, but after the other tasks of the same guest. */
function startTimeOf(world: World, body: JsonFields): number {
  const earlier = [...world.tasks.byUpid.values()].filter(({ id }) => id === stringField(body, 'id'))
  const wanted = world.seconds() - (numberField(body, 'age') ?? 0)
  return Math.min(
    world.seconds(),
    earlier.reduce((time, { starttime }) => Math.max(time, starttime + 1), wanted),
  )
}

function killTask(world: World, body: JsonFields): void {
  const upid = stringField(body, 'upid')
  const vmid = stringField(body, 'vmid')
  const type = stringField(body, 'taskType')
  const running = [...world.nodes.keys()].flatMap((node) => world.tasks.running(node))
  const chosen = running.filter(
    (task) =>
      (upid === undefined || task.upid === upid) &&
      (vmid === undefined || task.id === vmid) &&
      (type === undefined || task.type === type),
  )
  for (const task of chosen) world.tasks.stop(task, body.hard === true)
}

export const guestEvents: Readonly<Record<string, WorldEvent>> = {
  'guest-grow-partitions': (world, body) => guestOf(world, body).smaller.clear(),
  'guest-set': setGuest,
  'guest-start': (world, body) => {
    const guest = guestOf(world, body)
    const type = guest.type === 'lxc' ? 'vzstart' : 'qmstart'
    const task = { node: guest.node, type, id: String(guest.vmid), authid: 'root@pam' }
    return { upid: world.tasks.start(task, (worker) => startGuest(world, guest, worker)) }
  },
  'guest-power-off-inside': (world, body) => powerOffFromInside(world, guestOf(world, body)),
  // The application in a guest stops until the guest's next start.
  'guest-service-crash': (world, body) => {
    const guest = guestOf(world, body)
    guest.system = { ...guest.system, broken: body.on === false ? [] : [{ name: 'app', boot: guest.startedAt }] }
  },
  'application-job': finishJob,
  'snapshot-add': (world, body) => addSnapshot(world, guestOf(world, body), body),
  'task-start': startTask,
  'task-kill': killTask,
  'guest-cleanup-wait': (world, body) => holdFlock(world, guestOf(world, body), numberField(body, 'seconds') ?? 30),
  'guest-lock-file-hold': (world, body) =>
    holdFlock(
      world,
      guestOf(world, body),
      numberField(body, 'seconds') ?? 3600,
      stringField(body, 'command') ?? 'flock',
    ),
}
