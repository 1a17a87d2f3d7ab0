export { InlineRun } from './InlineRun.tsx'
export { useAfterChanges } from './use-after-changes.ts'
export { useOpenEditor } from './use-open-editor.ts'
