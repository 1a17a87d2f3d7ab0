import { traitsOf } from '@steward/contracts'
import type { NavItemKey } from './nav-items.ts'

const bySegment = new Map<string, NavItemKey>([
  ['', 'overview'],
  ['findings', 'findings'],
  ['rules', 'findings'],
  ['guests', 'guests'],
  ['nodes', 'nodes'],
  ['storage', 'storage'],
  ['cluster', 'cluster'],
  ['backups', 'backups'],
  ['backup-files', 'backups'],
  ['updates', 'updates'],
  ['schedules', 'schedules'],
  ['history', 'history'],
  ['runs', 'history'],
  ['activity', 'history'],
  ['versions', 'history'],
  ['permissions', 'settings'],
  ['ssh-access', 'settings'],
  ['finish-update', 'settings'],
  ['welcome', 'settings'],
])

type Address = {
  pathname: string
  runbook?: string | undefined
  /** The page, form or plan is about a template. */
  isTemplate?: boolean
  hasOwnGuests?: boolean
}

/** The navigation item to highlight for a URL. Forms and plans belong to the item of their subject. */
export function currentNavItem({
  pathname,
  runbook = '',
  isTemplate = false,
  hasOwnGuests = false,
}: Address): NavItemKey | null {
  const [, top = '', second = '', place = '', detail = ''] = pathname.split('/')
  if (top === 'settings')
    return !hasOwnGuests && (second === 'boards' || second === 'notifications') ? second : 'settings'
  if (top === 'about') return 'settings'
  if (top !== 'c') return null
  const isForm = place === 'runs' && (detail === 'ask' || detail === 'new')
  if (hasOwnGuests) return !isForm && (place === 'activity' || place === 'runs') ? place : 'mine'
  if (isTemplate || (place === 'guests' && detail === 'templates')) return 'templates'
  const { section, resultSection = section } = traitsOf(runbook)
  if (isForm) return section
  if (place === 'runs' && runbook !== '') return resultSection
  return bySegment.get(place) ?? null
}
