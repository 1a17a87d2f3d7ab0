export { HealthTab } from './HealthTab.tsx'
