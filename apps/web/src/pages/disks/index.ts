export { LazyDisksTab } from './LazyDisksTab.tsx'
