export { DownloadSection } from './backup/DownloadSection.tsx'
export { ShareGuide } from './backup/ShareGuide.tsx'
