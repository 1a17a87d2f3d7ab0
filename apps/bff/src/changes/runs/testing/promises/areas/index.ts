import { disks } from './disks.ts'
import { firewall } from './firewall.ts'
import { ha } from './ha.ts'
import { users } from './users.ts'

export const areas = { users, firewall, ha, disks }
