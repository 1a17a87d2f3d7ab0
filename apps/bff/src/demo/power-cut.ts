import type { Runs } from '../wiring/run-services.ts'
import type { Actor } from '../users/access/actor.ts'

/** Long enough to look at the overview and a board, and short enough to wait for. */
const waitSec = 90

/** Adds the simulated UPS with its automatic shutdown, unless the visitor has one already. */
export async function seedDemoUps(root: Actor, { ups }: Pick<Runs, 'ups'>, port: number): Promise<void> {
  if (ups.read(root).address !== null) return
  const { hash } = await ups.plan(root)
  await ups.save(root, { address: `127.0.0.1:${port}`, automatic: { waitSec, hash } })
}
