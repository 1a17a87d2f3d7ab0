import type { Simulator } from '../../simulator.ts'
import type { Task } from '../../tasks/task.ts'

/** Maps each recorded task ID to the simulator's task. */
export class TaskIdMap {
  readonly #simulator: Simulator
  readonly #ids = new Map<string, string>()

  constructor(simulator: Simulator) {
    this.#simulator = simulator
  }

  idOf(recorded: string): string | undefined {
    return this.#ids.get(recorded)
  }

  set(recorded: string, own: string): void {
    this.#ids.set(recorded, own)
  }

  /** Finds a task that PVE started by itself, within `tolerance` seconds of the recorded one. */
  match(recorded: string, tolerance = 30): Task | undefined {
    const { world } = this.#simulator
    const known = this.#ids.get(recorded)
    if (known !== undefined) return world.tasks.byUpid.get(known)
    const [, node = '', , , began = '', type, id, user] = recorded.split(':')
    const taken = new Set(this.#ids.values())
    const distance = (task: Task): number => Math.abs(task.starttime - Number.parseInt(began, 16))
    const [closest] = (world.tasks.byNode.get(node) ?? [])
      .filter((task) => task.type === type && task.id === id && task.authid === user)
      .filter((task) => !taken.has(task.upid) && distance(task) < tolerance)
      .toSorted((a, b) => distance(a) - distance(b))
    if (closest) this.#ids.set(recorded, closest.upid)
    return closest
  }
}
