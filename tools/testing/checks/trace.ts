/**
 * Called by instrumented code. A message remembers the sites that it has passed, and logs them only when a test has
 * asserted it: see `packages/runbooks/src/testing/assertions.ts`.
 */
import { appendFileSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'

const sitesOfMessage = new WeakMap<object, Set<string>>()

function log(sites: ReadonlySet<string>): void {
  const directory = process.env['STEWARD_CHECK_LOG']
  if (!directory) return
  mkdirSync(directory, { recursive: true })
  appendFileSync(join(directory, `${process.pid}.checks`), `${[...sites].join('\n')}\n`)
}

export function refusal(site: string, message: unknown): unknown {
  if (message instanceof Promise) return message.then((settled) => refusal(site, settled))
  if (typeof message !== 'object' || message === null) return message
  const sites = sitesOfMessage.get(message) ?? new Set<string>()
  sitesOfMessage.set(message, sites.add(site))
  return Object.defineProperty(message, Symbol.for('steward.asserted'), { value: () => log(sites), configurable: true })
}

export function block(site: string, check: { level: string; says: unknown }): unknown {
  if (check.level === 'block') refusal(site, check.says)
  return check
}

export function guard(site: string, owner: { guard: unknown }): unknown {
  const original = owner.guard
  if (typeof original === 'function') owner.guard = (...args: unknown[]) => refusal(site, original.apply(owner, args))
  return owner
}
