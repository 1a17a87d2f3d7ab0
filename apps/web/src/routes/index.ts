export { notePlace, resume } from './last-place.ts'
export * as search from './search.ts'
export { paths } from './paths.ts'
export { currentPlace } from './current-place.ts'
export { type Place, type PlaceKey, placesOf } from './places.ts'
export {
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
export { fromSort, toSort, useAddress } from './use-address.ts'
export { tabsOfActivity, tabsOfBackups, tabsOfCluster, tabsOfNode, tabsOfStorage, tabsOfUpdates } from './tab-lists.ts'
