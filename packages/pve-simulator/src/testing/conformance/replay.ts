import type { Recording } from '@steward/pve-recordings'
import { applyEvent } from '../../control/events.ts'
import { jsonFieldsOf, type JsonFields } from '../../control/input.ts'
import { patchWorld } from '../../control/patch.ts'
import { Simulator } from '../../simulator.ts'
import { publishNodeMetrics } from '../../stats/publish.ts'
import type { Node } from '../../world/node.ts'
import type { World } from '../../world/world.ts'
import { applyRecordedState } from './apply.ts'
import { guestDescriptionOf, StoryGuests } from './guests.ts'
import { stateImpliedByRecording, stateImpliedByTask, recordedTaskResults, type TaskEnd } from './implied-state.ts'
import { recordedStateOf, type GuestFact } from './recorded-state.ts'
import { taskQueriedBy, dataOf } from './recordings.ts'
import { RequestReplayer, type Outcome } from './requests.ts'
import type { UnrecordedEvent, StorySetup, StartedTask } from './story.ts'
import {
  requestThatStartsTask,
  tasksBeforeRecording,
  tasksWithUnrecordedStart,
  tasksSeenInRecordings,
  type SeenTask,
} from './unrecorded-tasks.ts'

type Result = { outcomes: readonly Outcome[]; factsSet: number }

/** Plays one story to the end. Time passes only between the recordings. */
export async function replayStory(setting: StorySetup, recordings: readonly Recording[]): Promise<Result> {
  const player = new Player(setting, recordings)
  try {
    return await player.play()
  } finally {
    player.stop()
  }
}

class Player {
  readonly #setting: StorySetup
  readonly #recordings: readonly Recording[]
  readonly #simulator: Simulator
  readonly #requests: RequestReplayer
  readonly #guests: StoryGuests
  readonly #ends: ReadonlyMap<string, TaskEnd>
  #missing: SeenTask[] = []
  #timed: UnrecordedEvent[] = []
  #factsSet = 0

  constructor(setting: StorySetup, recordings: readonly Recording[]) {
    this.#setting = setting
    this.#recordings = recordings
    this.#simulator = new Simulator({ scenario: 'single-node', pve: setting.pve, speed: 1, port: 0, controlPort: 0 })
    this.#requests = new RequestReplayer(this.#simulator, setting)
    this.#guests = new StoryGuests(this.#simulator, setting, recordings)
    this.#ends = recordedTaskResults(recordings)
  }

  get #world(): World {
    return this.#simulator.world
  }

  stop(): void {
    this.#requests.stop()
    this.#simulator.stop()
  }

  async play(): Promise<Result> {
    await this.#begin()
    for (const [index, recording] of this.#recordings.entries()) {
      await this.#advanceTo(recording.at)
      for (const event of this.#setting.happenings) if (event.before === recording.name) await this.#happen(event)
      await this.#prepare(recording)
      const next = this.#recordings[index + 1]
      const overlaps = next !== undefined && next.at < recording.at + recording.elapsed - 1000
      await this.#requests.send(recording, !overlaps || recording.elapsed < 3000)
    }
    await this.#requests.finish()
    return { outcomes: this.#requests.outcomes, factsSet: this.#factsSet }
  }

  async #begin(): Promise<void> {
    const begin = Math.floor((this.#recordings[0]?.at ?? 0) / 1000) - 1
    const { world, happenings } = this.#setting
    const names = new Set(world.nodes.map((node) => node.name))
    const tasks = tasksSeenInRecordings(this.#recordings).filter((task) => names.has(task.node))
    this.#missing = tasksWithUnrecordedStart(tasks, this.#recordings, begin, (upid) => this.#given(upid) !== undefined)
    this.#timed = happenings
      .filter((event) => event.at !== undefined)
      .toSorted((a, b) => timeOf(a, begin) - timeOf(b, begin))
    const guests = this.#guests.atBeginning(tasks, begin)
    await this.#simulator.change('story', {
      description: {
        ...world,
        guests: [...(world.guests ?? []), ...guests.map(guestDescriptionOf)],
        tasks: [...(world.tasks ?? []), ...tasksBeforeRecording(tasks, begin)],
        beginsAt: begin * 1000,
      },
    })
    await this.#guests.trim(guests)
    for (const node of this.#world.nodes.values()) publishNodeMetrics(this.#world, node)
  }

  /** Lets time pass, with the unrecorded events and requests on the way. */
  async #advanceTo(at: number): Promise<void> {
    const begin = Math.floor(at / 1000)
    for (;;) {
      const task = this.#missing[0]
      const happening = this.#timed[0]
      const due = [task && task.began * 1000, happening && timeOf(happening, begin) * 1000]
      const next = Math.min(...due.filter((time) => time !== undefined))
      if (!(next <= at)) break
      await this.#requests.moveTo(next)
      if (task && next === due[0]) {
        this.#missing.shift()
        await this.#repeat(task)
      } else if (happening) {
        this.#timed.shift()
        await this.#happen(happening)
      }
    }
    await this.#requests.moveTo(at)
  }

  async #happen({ event, patch, call }: UnrecordedEvent): Promise<void> {
    if (event?.vmid !== undefined) await this.#guests.need(Number(event.vmid))
    if (event && !this.#isGone(event)) await applyEvent(this.#simulator, event)
    if (patch) patchWorld(this.#world, patch)
    if (call) {
      const { as, node = this.#setting.world.nodes[0]?.name ?? '', method, path, form } = call
      await this.#requests.call({ as, node, method, path, params: form })
    }
  }

  /** A guest that no longer exists cannot be changed. */
  #isGone(event: JsonFields): boolean {
    return event.type === 'guest-set' && !this.#world.guests.has(Number(event.vmid))
  }

  /** Sends a request that was not recorded, but whose task was seen. */
  async #repeat(task: SeenTask): Promise<void> {
    // A recorded bulk task may have started this one.
    if (this.#requests.tasks.match(task.upid, 5)) return
    const call = this.#given(task.upid) ?? requestThatStartsTask(task)
    await this.#guests.need(Number(task.id))
    await applyRecordedState(this.#simulator, { guests: [], implied: stateImpliedByTask(task.upid, this.#ends) })
    if (call) {
      const { method, path, form } = call
      const reply = await this.#requests.call({ as: task.user, node: task.node, method, path, params: form })
      const upid = jsonFieldsOf(reply?.body).data
      if (typeof upid === 'string') this.#requests.tasks.set(task.upid, upid)
      return
    }
    await applyEvent(this.#simulator, {
      type: 'task-start',
      node: task.node,
      taskType: task.type,
      id: task.id,
      user: task.user,
      seconds: Math.max(0.2, (task.ended ?? task.began + 1) - task.began),
      ...(task.status === undefined || task.status === 'OK' ? {} : { endsAs: 'it failed' }),
    })
  }

  #given(upid: string): StartedTask | undefined {
    return this.#setting.calls.find((call) => upid.includes(call.task))
  }

  /** Makes the world agree with the recording, as far as it describes the cluster. */
  async #prepare(recording: Recording): Promise<void> {
    const { method, path, reason, params } = recording
    const makesGuest = method === 'POST' && path.endsWith('/qemu')
    if (!/does not exist|already exists/.test(reason) && !makesGuest)
      await this.#guests.need(Number(/\/(?:qemu|lxc)\/(\d+)/.exec(path)?.[1] ?? params.vmid ?? 0))
    const facts = { ...recordedStateOf(recording), implied: stateImpliedByRecording(recording, this.#ends) }
    for (const fact of facts.guests) if (!this.#world.guests.has(fact.vmid)) await this.#guests.add(fact)
    this.#factsSet += await applyRecordedState(this.#simulator, facts)
    this.#applyFigures(this.#world.nodes.get(this.#requests.nodeOf(recording)), facts.guests)
    this.#silenceAgents()
    const upid = taskQueriedBy(recording)
    if (upid !== undefined) await this.#awaitTask(recording, upid)
  }

  /**
   * pvestatd publishes guest metrics every ten seconds, but not in the same second in the simulator as in the
   * recording.
   */
  #applyFigures(viewer: Node | undefined, guests: readonly GuestFact[]): void {
    this.#withdrawFigures(viewer, guests)
    const late = new Set(
      guests
        .filter((fact) => fact.stale === true && fact.state !== undefined)
        .filter((fact) => !viewer?.heard.get(fact.node ?? '')?.guests.has(fact.vmid))
        .map((fact) => fact.node ?? ''),
    )
    for (const name of late) {
      const node = this.#world.nodes.get(name)
      if (node) publishNodeMetrics(this.#world, node)
    }
  }

  /** If other guests on its node have metrics, a guest without any is too new for pvestatd. */
  #withdrawFigures(viewer: Node | undefined, guests: readonly GuestFact[]): void {
    const fresh = guests.filter((fact) => fact.stale === true && fact.state === undefined)
    for (const fact of fresh) {
      const record = viewer?.heard.get(fact.node ?? '')
      const known = guests.some((other) => other.node === fact.node && other.state !== undefined)
      if (!viewer || !record || !known || !record.guests.has(fact.vmid)) continue
      const rest = new Map([...record.guests].filter(([vmid]) => vmid !== fact.vmid))
      viewer.heard.set(fact.node ?? '', { ...record, guests: rest })
      this.#world.touch()
    }
  }

  /** No recorded guest had an agent that answers. */
  #silenceAgents(): void {
    for (const guest of this.#world.guests.values()) {
      guest.agent = 'dead'
      guest.faults = { noBalloonDriver: true }
      guest.bootTime = Math.min(guest.bootTime, 1)
    }
  }

  /** Tasks may take a little longer in the simulator than they did in the recording. */
  async #awaitTask(recording: Recording, upid: string): Promise<void> {
    const task = this.#requests.tasks.match(upid)
    const text = JSON.stringify(dataOf(recording))
    const ended = recording.path.endsWith('/log') ? /TASK (?:OK|ERROR|WARNINGS)/.test(text) : /"stopped"/.test(text)
    for (let left = 60; ended && task && task.endtime === undefined && left > 0; left -= 1)
      await this.#requests.step(0.5)
  }
}

/** Converts `HH:MM:SS` on the day of the story to Unix seconds. */
function timeOf(event: UnrecordedEvent, sameDay: number): number {
  const day = Math.floor(sameDay / 86_400) * 86_400
  const [hours = 0, minutes = 0, seconds = 0] = (event.at ?? '').split(':').map(Number)
  return day + hours * 3600 + minutes * 60 + seconds
}
