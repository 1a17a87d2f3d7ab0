export { rememberLastPage, resumeLastPage } from './last-page.ts'
export * as search from './search.ts'
export { paths } from './paths.ts'
export { currentNavItem } from './current-nav-item.ts'
export { type NavItem, type NavItemKey, navItemGroupsOf } from './nav-items.ts'
export {
  type BackupTab,
  backupTabs,
  type ClusterTab,
  clusterTabs,
  updateTabs,
  type GuestTab,
  guestTabs,
  type NodeTab,
  nodeTabs,
  storageTabs,
  useTab,
} from './tabs.ts'
export { planSearch } from './search.ts'
export { fromSort, toSort, useNavigateInPage, useUrlSearch } from './use-url-search.ts'
export { tabsOfActivity, tabsOfBackups, tabsOfCluster, tabsOfNode, tabsOfStorage, tabsOfUpdates } from './tab-lists.ts'
export { previousPage, rememberPreviousPage, substitutePreviousPage } from './previous-page.ts'
