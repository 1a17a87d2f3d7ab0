export { LazyFirewallTab } from './LazyFirewallTab.tsx'
