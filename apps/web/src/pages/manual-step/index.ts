export { ManualStep } from './ManualStep.tsx'
export { useManualStep } from './use-manual-step.ts'
