import type { Node } from '../world/node.ts'
import type { World } from '../world/world.ts'
import { importedPools, type Pool } from './model.ts'
import { isScanning } from './pool-status.ts'

type Place = { world: World; node: Node }

export const scanSec = 40

export function openPool({ node }: Place, name = ''): Pool {
  const pool = importedPools(node.hardware).find((candidate) => candidate.name === name)
  if (!pool) throw new Error(`cannot open '${name}': no such pool`)
  return pool
}

export function startScan({ world }: Place, pool: Pool, kind: 'scrub' | 'resilver'): void {
  pool.scan = { kind, from: world.now(), until: world.now() + world.scheduler.span(scanSec) }
}

export function scrub([name]: readonly string[], place: Place): string {
  const pool = openPool(place, name)
  if (isScanning(pool, place.world.now()))
    throw new Error(`cannot scrub ${name}: currently ${pool.scan?.kind === 'scrub' ? 'scrubbing' : 'resilvering'}`)
  startScan(place, pool, 'scrub')
  return ''
}
