import type { LinkOptions } from '@tanstack/react-router'
import type { IconName } from '../ui/index.ts'
import { paths } from './paths.ts'

export type NavItemKey =
  | 'overview'
  | 'findings'
  | 'guests'
  | 'templates'
  | 'nodes'
  | 'storage'
  | 'cluster'
  | 'backups'
  | 'updates'
  | 'schedules'
  | 'history'
  | 'boards'
  | 'notifications'
  | 'settings'
  | 'mine'
  | 'activity'
  | 'runs'

/** Its name is `shell:<key>`. */
export type NavItem = { key: NavItemKey; icon: IconName; link: LinkOptions }

const settings: NavItem = { key: 'settings', icon: 'settings', link: paths.settings() }

/** The navigation items, in groups. The last group is at the bottom of the sidebar. */
export function navItemGroupsOf(cluster: string | null, hasOwnGuests: boolean): readonly (readonly NavItem[])[] {
  if (cluster === null) return [[settings]]
  if (hasOwnGuests)
    return [
      [
        { key: 'mine', icon: 'home', link: paths.ownGuests(cluster) },
        { key: 'activity', icon: 'clock', link: paths.activity(cluster) },
        { key: 'runs', icon: 'play', link: paths.runs(cluster) },
      ],
      [settings],
    ]
  return [
    [
      { key: 'overview', icon: 'home', link: paths.overview(cluster) },
      { key: 'findings', icon: 'problem', link: paths.findings(cluster) },
    ],
    [
      { key: 'guests', icon: 'grid', link: paths.guests(cluster) },
      { key: 'templates', icon: 'template', link: paths.templates(cluster) },
      { key: 'nodes', icon: 'node', link: paths.nodes(cluster) },
      { key: 'storage', icon: 'storage', link: paths.storages(cluster) },
      { key: 'cluster', icon: 'cluster', link: paths.cluster(cluster) },
    ],
    [
      { key: 'backups', icon: 'backup', link: paths.backups(cluster) },
      { key: 'updates', icon: 'download', link: paths.updates(cluster) },
      { key: 'schedules', icon: 'calendar', link: paths.schedules(cluster) },
      { key: 'history', icon: 'clock', link: paths.history(cluster) },
    ],
    [
      { key: 'boards', icon: 'board', link: paths.boards() },
      { key: 'notifications', icon: 'bell', link: paths.notifications() },
      settings,
    ],
  ]
}
