import { access } from './access.ts'
import { backup } from './backup.ts'
import { cloudInit } from './cloud-init.ts'
import { disk } from './disk.ts'
import { firewall } from './firewall.ts'
import { guest } from './guest.ts'
import { ha } from './ha.ts'
import { incident } from './incident.ts'
import { journal } from './journal.ts'
import { lock } from './lock.ts'
import { maintenance } from './maintenance.ts'
import { node } from './node.ts'
import { power } from './power.ts'
import { quorum } from './quorum.ts'
import { replication } from './replication.ts'
import { steward } from './steward.ts'
import { storage } from './storage.ts'
import { task } from './task.ts'
import { thresholds } from './thresholds.ts'
import { ups } from './ups.ts'

/** The strings of all rules, with keys such as `rules:<rule>.says`. */
export const rules = {
  ...quorum,
  ...node,
  ...disk,
  ...maintenance,
  ...ha,
  ...replication,
  ...access,
  ...task,
  ...power,
  ...journal,
  ...lock,
  ...storage,
  ...backup,
  ...firewall,
  ...guest,
  ...cloudInit,
  ...steward,
  ...ups,
  ...incident,
  ...thresholds,
} as const
