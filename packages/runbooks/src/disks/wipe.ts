import type { PhysicalDisk } from '@steward/verdicts/disks'
import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { defineRunbook } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { nodeName } from '../shared/node/node-off.ts'
import type { Step } from '../step.ts'
import { describeDisk, describePartitions, Serial, shortName } from './describe.ts'
import { readDiskUses } from './obstacles.ts'
import { readDisk } from '../shared/node/disk-layout.ts'
import {
  diskLocks,
  diskPermissions,
  fingerprintOf,
  requireDisk,
  targetChecks,
  targetOf,
  whyNotAsPlanned,
  type Target,
} from './target.ts'

const Input = z.object({ node: nodeName, serial: Serial.describe('The serial number of the disk, from `readDisks`') })

export function wipeStep(node: string, disk: PhysicalDisk): Step {
  const name = shortName(disk)
  const isEmpty = async (pve: PveReader) => (await readDisk(pve, node, disk.id))?.used === null
  return {
    id: `wipe-${name}`,
    title: say('disk-wipe.step', { disk: describeDisk(disk) }),
    act: pveshAct('PUT /nodes/{node}/disks/wipedisk', {
      path: { node },
      parameters: { disk: disk.devpath },
      asRoot: true,
      task: { types: ['wipedisk'], id: name.replace(/.*\//, '') },
    }),
    change: [{ what: name, from: describePartitions(disk).join(', ') || null, to: null }],
    assumes: fingerprintOf(disk),
    isAlreadyDone: isEmpty,
    guard: (pve) => whyNotAsPlanned(pve, node, [disk]),
    verify: async (pve) => ((await isEmpty(pve)) ? null : say('disk-wipe.not-empty', { disk: name })),
    waitSec: 60,
    undo: { notPossible: say('disk-wipe.impact') },
  }
}

/** Removes the partitions and signatures of a disk that nothing uses. */
export const diskWipe = defineRunbook<z.infer<typeof Input>, Target>({
  id: 'disk-wipe',
  changes: ['disks'],
  input: Input.describe('Wipe a disk that nothing uses'),
  read: async ({ node, serial }, pve) => targetOf(await readDiskUses(pve, node), serial),
  title: (input) => say('disk-wipe.title', input),
  checks: (_, target) => targetChecks(target, { mayWipe: true }),
  confirm: ({ serial }) => serial,
  declaration: () => say('disk-wipe.declaration'),
  locks: ({ node, serial }) => diskLocks(node, [serial]),
  steps: ({ node }, target) => [wipeStep(node, requireDisk(target))],
  impact: () => ({ downtime: 'none', data: 'lost', says: say('disk-wipe.impact') }),
  permissions: diskPermissions,
})
