import type { Scheduler, Timer } from '../sim/scheduler.ts'

/** `shared` locks can be held together, `alone` excludes all others. */
export type FlockMode = 'alone' | 'shared'

interface Waiter {
  readonly owner: object
  readonly mode: FlockMode
  readonly taken: (got: boolean) => void
  readonly timer: Timer
}

/**
 * The kernel's lock on `/var/lock/qemu-server/lock-<vmid>.conf`. Only a running process holds it, no call shows it, and
 * a task that waits too long fails with an error about a file (pve-common: src/PVE/Tools.pm, lock_file_full).
 */
export class Flock {
  #owners = new Set<object>()
  #mode: FlockMode = 'alone'
  #waiting: Waiter[] = []

  /** The first process that holds the lock. */
  get owner(): object | undefined {
    return [...this.#owners][0]
  }

  tryTake(owner: object, mode: FlockMode = 'alone'): boolean {
    const isAlone = this.#owners.size === 0 || (this.#owners.size === 1 && this.#owners.has(owner))
    if (!isAlone && !(mode === 'shared' && this.#mode === 'shared')) return false
    this.#owners.add(owner)
    this.#mode = mode
    return true
  }

  take(owner: object, seconds: number, scheduler: Scheduler, mode: FlockMode = 'alone'): Promise<boolean> {
    if (this.tryTake(owner, mode)) return Promise.resolve(true)
    return new Promise((resolve) => {
      const timer = scheduler.after(seconds, () => {
        this.#waiting = this.#waiting.filter((waiter) => waiter.timer !== timer)
        resolve(false)
      })
      this.#waiting.push({ owner, mode, taken: resolve, timer })
    })
  }

  release(owner: object): void {
    if (!this.#owners.delete(owner)) return
    for (;;) {
      const [next] = this.#waiting
      if (!next || !this.tryTake(next.owner, next.mode)) return
      this.#waiting.shift()
      next.timer.cancelled = true
      next.taken(true)
    }
  }

  /** Removes a process that has ended from the queue, and releases its lock. */
  forget(owner: object): void {
    for (const waiter of this.#waiting) if (waiter.owner === owner) waiter.timer.cancelled = true
    this.#waiting = this.#waiting.filter((waiter) => waiter.owner !== owner)
    this.release(owner)
  }
}
