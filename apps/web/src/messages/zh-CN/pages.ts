import { refusals } from '@steward/messages/zh-CN/refusals'
import type { pages as en } from '../en/pages.ts'
import { about } from './pages/about.ts'
import { activity } from './pages/activity.ts'
import { applications } from './pages/applications.ts'
import { backups } from './pages/backups.ts'
import { boards } from './pages/boards.ts'
import { causes } from './pages/causes.ts'
import { certificate } from './pages/certificate.ts'
import { clusters } from './pages/clusters.ts'
import { console } from './pages/console.ts'
import { copy } from './pages/copy.ts'
import { diagnose } from './pages/diagnose.ts'
import { disks } from './pages/disks.ts'
import { firewall } from './pages/firewall.ts'
import { guestUpdates } from './pages/guest-updates.ts'
import { guest } from './pages/guest.ts'
import { guestSettings } from './pages/guest-settings.ts'
import { guests } from './pages/guests.ts'
import { health } from './pages/health.ts'
import { node } from './pages/node.ts'
import { nodeLog } from './pages/node-log.ts'
import { nodes } from './pages/nodes.ts'
import { notifications } from './pages/notifications.ts'
import { reinstalled } from './pages/reinstalled.ts'
import { ownData } from './pages/own-data.ts'
import { palette } from './pages/palette.ts'
import { permissions } from './pages/permissions.ts'
import { power } from './pages/power.ts'
import { ups } from './pages/ups.ts'
import { restoreTests } from './pages/restore-tests.ts'
import { schedules } from './pages/schedules.ts'
import { session } from './pages/session.ts'
import { settings } from './pages/settings.ts'
import { setup } from './pages/setup.ts'
import { space } from './pages/space.ts'
import { storage } from './pages/storage.ts'
import { recovery } from './pages/recovery.ts'
import { rebuild } from './pages/rebuild.ts'
import { firstBackup } from './pages/first-backup.ts'
import { resources } from './pages/resources.ts'
import { attach } from './pages/attach.ts'
import { backupFiles } from './pages/backup-files.ts'
import { storageSetup } from './pages/storage-setup.ts'
import { system } from './pages/system.ts'
import { templates } from './pages/templates.ts'
import { updates } from './pages/updates.ts'
import { users } from './pages/users.ts'
import { webPage } from './pages/web-page.ts'
import { yaml } from './pages/yaml.ts'

/** The strings of all pages but the overview, loaded with the first of them. */
export const pages = {
  refusals,
  session,
  setup,
  settings,
  permissions,
  power,
  ups,
  palette,
  about,
  causes,
  reinstalled,
  ownData,
  diagnose,
  disks,
  firewall,
  guests,
  guest,
  guestSettings,
  nodes,
  node,
  nodeLog,
  space,
  storage,
  recovery,
  rebuild,
  firstBackup,
  restoreTests,
  guestUpdates,
  applications,
  schedules,
  resources,
  attach,
  backupFiles,
  storageSetup,
  activity,
  system,
  templates,
  health,
  updates,
  users,
  notifications,
  backups,
  boards,
  certificate,
  clusters,
  console,
  copy,
  webPage,
  yaml,
} satisfies Record<keyof typeof en, Record<string, string>>
