import type { pages as en } from '../en/pages.ts'
import { about } from './about.ts'
import { activity } from './activity.ts'
import { boards } from './boards.ts'
import { certificate } from './certificate.ts'
import { clusters } from './clusters.ts'
import { console } from './console.ts'
import { copy } from './copy.ts'
import { guest } from './guest.ts'
import { guestSettings } from './guest-settings.ts'
import { guests } from './guests.ts'
import { health } from './health.ts'
import { node } from './node.ts'
import { nodeLog } from './node-log.ts'
import { nodes } from './nodes.ts'
import { notifications } from './notifications.ts'
import { ownData } from './own-data.ts'
import { palette } from './palette.ts'
import { permissions } from './permissions.ts'
import { refusals } from './refusals.ts'
import { session } from './session.ts'
import { settings } from './settings.ts'
import { setup } from './setup.ts'
import { storage } from './storage.ts'
import { templates } from './templates.ts'
import { updates } from './updates.ts'
import { webPage } from './web-page.ts'
import { yaml } from './yaml.ts'

/** The strings of all pages but the overview, loaded with the first of them. */
export const pages = {
  refusals,
  session,
  setup,
  settings,
  permissions,
  palette,
  about,
  ownData,
  guests,
  guest,
  guestSettings,
  nodes,
  node,
  nodeLog,
  storage,
  activity,
  templates,
  health,
  updates,
  notifications,
  boards,
  certificate,
  clusters,
  console,
  copy,
  webPage,
  yaml,
} satisfies Record<keyof typeof en, Record<string, string>>
