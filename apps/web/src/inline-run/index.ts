export { InlineRun } from './InlineRun.tsx'
export { SettingRows } from './SettingRows.tsx'
export { useAfterChanges } from './use-after-changes.ts'
export { useOpenEditor } from './use-open-editor.ts'
