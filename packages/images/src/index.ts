export { imageCatalog, findImage, isStoredImageName } from './catalog.ts'
export { checksumFor, findChecksum, parseChecksum, type Checksum } from './checksums.ts'
export { cpuLevel } from './cpu.ts'
export {
  formatDetectionBytes,
  detectImageFormat,
  findFormatMismatch,
  type ImageFormat,
  type DetectedImageFormat,
} from './image-format.ts'
export type { CpuLevel, Firmware, CloudImage } from './image.ts'
export { mirrorUrlOf, imageMirrors, mirrorHasImage, mirrorsFor, urlOnMirror, type Mirror } from './mirrors.ts'
export { mirrorIndexUrl, packageMirrors, type PackageMirror } from './package-mirrors.ts'
export {
  findNewestBuild,
  isBuildOutdated,
  storedImageName,
  buildLookupStrategies,
  type FetchText,
  type ImageBuild,
} from './newest-build.ts'
export {
  findNewestRelease,
  findPrebuiltSystem,
  isDirectDownload,
  prebuiltSystems,
  type PrebuiltSystem,
} from './prebuilt-systems.ts'
export {
  guestSourceLabel,
  parseTemplateNotes,
  replaceTemplateNotes,
  formatTemplateNotes,
  type TemplateNotes,
} from './notes.ts'
export { detectTemplateOrigin, type TemplateOrigin } from './origin.ts'
