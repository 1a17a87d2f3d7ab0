import type { Recording } from '@steward/pve-recordings'
import { makeTicket } from '../../access/tickets.ts'
import { jsonFieldsOf, stringField, type JsonFields } from '../../control/input.ts'
import { findRoute } from '../../protocol/route.ts'
import type { Simulator } from '../../simulator.ts'
import type { World } from '../../world/world.ts'
import { ReplayClient, type ReplayRequest } from './client.ts'
import { firstDifference, type Reply } from './compare.ts'
import { taskQueriedBy, dataOf, taskStartedBy } from './recordings.ts'
import type { StorySetup } from './story.ts'
import { TaskIdMap } from './task-ids.ts'

export interface Outcome {
  readonly name: string
  readonly call: string
  readonly difference: string | undefined
  /** Whether there was a response to compare with. */
  readonly reached: boolean
}

interface Open {
  readonly recording: Recording
  readonly since: number
  reply: Reply | undefined
  failed: string | undefined
}

/** The recorded client gave up after this many seconds. */
const patience = 45

const pause = (milliseconds: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, milliseconds))

/** Sends requests to the simulator and lets its time pass until they are answered. */
export class RequestReplayer {
  readonly outcomes: Outcome[] = []
  readonly tasks: TaskIdMap
  readonly #simulator: Simulator
  readonly #setting: StorySetup
  readonly #client: ReplayClient
  #open: Open[] = []

  constructor(simulator: Simulator, setting: StorySetup) {
    this.#simulator = simulator
    this.#setting = setting
    this.#client = new ReplayClient(simulator)
    this.tasks = new TaskIdMap(simulator)
  }

  get #world(): World {
    return this.#simulator.world
  }

  stop(): void {
    this.#client.close()
  }

  async moveTo(at: number): Promise<void> {
    while (this.#world.now() < at)
      await this.step(Math.min(this.#open.length > 0 ? 1 : 600, (at - this.#world.now()) / 1000))
  }

  async step(seconds: number): Promise<void> {
    await this.#world.scheduler.advance(seconds)
    if (this.#open.length > 0) await pause(4)
    this.#settle(false)
  }

  /** Sends a recorded request. Its answer is compared as soon as it is there. */
  async send(recording: Recording, waits: boolean): Promise<void> {
    const open: Open = { recording, since: this.#world.now(), reply: undefined, failed: undefined }
    this.#open.push(open)
    const request = {
      method: recording.method,
      node: this.nodeOf(recording),
      as: recording.auth,
      path: this.#pathOf(recording),
      params: this.#paramsOf(recording),
      without: stringField(this.#setting.without, recording.name),
    }
    this.#client.ask(request).then(
      (reply) => {
        open.reply = reply
      },
      (error: unknown) => {
        open.failed = error instanceof Error ? error.message : String(error)
      },
    )
    if (waits) await this.#await(open)
  }

  /** Sends a request that was not recorded. */
  async call(request: ReplayRequest): Promise<Reply | undefined> {
    const answer = this.#client.ask({ ...request, params: this.#translated(request.params) }).catch(() => undefined)
    let reply: Reply | undefined
    let over = false
    void answer.then((other) => {
      reply = other
      over = true
    })
    for (let left = 60; !over && left > 0; left -= 1) {
      await Promise.race([answer, pause(25)])
      if (!over) await this.step(0.5)
    }
    return reply
  }

  async finish(): Promise<void> {
    for (let left = 100; left > 0 && this.#open.length > 0; left -= 1) await this.step(1)
    this.#settle(true)
  }

  /** The node that responded, taken from the recording, the story's setting or the response itself. */
  nodeOf(recording: Recording): string {
    const recorded = / via (\S+)/.exec(recording.auth)?.[1]
    if (recorded !== undefined) return recorded
    const set = this.#setting.via.find(([names]) => names.test(recording.name))?.[1]
    if (set !== undefined) return set
    const rows = dataOf(recording)
    const local = Array.isArray(rows) ? rows.map(jsonFieldsOf).find((row) => row.local === 1) : undefined
    return stringField(local ?? {}, 'name') ?? this.#setting.world.nodes[0]?.name ?? ''
  }

  #pathOf(recording: Recording): string {
    const id = this.tasks.idOf(taskQueriedBy(recording) ?? '')
    return id === undefined ? recording.path : recording.path.replace(/UPID[^/]+/, encodeURIComponent(id))
  }

  /** Passwords and tickets are masked in the recordings. */
  #paramsOf(recording: Recording): JsonFields {
    const params: Record<string, unknown> = { ...recording.params }
    const wrong = stringField(this.#setting.passwords, recording.name)
    for (const [key, value] of Object.entries(params)) {
      if (value === '<password>') params[key] = wrong ?? 'steward-demo'
      const user = /^PVE:(.+):[0-9A-F]{8}::<signature>$/.exec(String(value))?.[1]
      if (user !== undefined) params[key] = makeTicket(user, this.#world.seconds(), '')
    }
    return wrong === 'fingerprint' ? params : this.#translated(params)
  }

  /** Replaces a correct recorded fingerprint with the simulator's, because its nodes have different certificates. */
  #translated(params: JsonFields): JsonFields {
    const peer = [...this.#world.nodes.values()].find((node) => node.ip === params.hostname)
    const fingerprint = peer && this.#world.fingerprints.get(peer.name)
    if (fingerprint === undefined || typeof params.fingerprint !== 'string' || params.fingerprint.length < 10)
      return params
    return { ...params, fingerprint }
  }

  async #await(open: Open): Promise<void> {
    const limit = Math.max(patience, open.recording.elapsed / 1000 + 15)
    while (isOpen(open)) {
      for (let wait = 0; wait < 20 && isOpen(open); wait += 1) await pause(wait < 5 ? 1 : 2)
      if (!isOpen(open) || this.#world.now() - open.since > limit * 1000) break
      await this.step(open.recording.elapsed >= 3000 ? 1 : 0.25)
    }
    this.#settle(false)
  }

  #settle(all: boolean): void {
    this.#open = this.#open.filter((open) => {
      const isLate = this.#world.now() - open.since > patience * 1000 && open.recording.status === undefined
      if (isOpen(open) && !all && !isLate) return true
      this.#close(open)
      return false
    })
  }

  #close({ recording, reply, failed }: Open): void {
    const { name, method } = recording
    const template = findRoute(method, recording.path)?.key.split(' ')[1] ?? ''
    const call = `${method} ${template}`
    if (failed !== undefined) {
      this.outcomes.push({ name, call, difference: `not reached: ${failed}`, reached: false })
      return
    }
    const task = taskStartedBy(recording)
    const data = jsonFieldsOf(reply?.body).data
    if (task !== undefined && typeof data === 'string') this.tasks.set(task, data)
    const { status, reason, headers, body } = recording
    const difference = firstDifference({ method, template }, { status, reason, headers, body }, reply ?? none)
    this.outcomes.push({ name, call, difference, reached: true })
  }
}

const none: Reply = { status: undefined, reason: '', headers: {}, body: undefined }

const isOpen = ({ reply, failed }: Open): boolean => reply === undefined && failed === undefined
