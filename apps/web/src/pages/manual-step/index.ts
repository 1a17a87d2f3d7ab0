export { ManualStep } from './ManualStep.tsx'
export { useManualStep } from './use-manual-step.ts'
export { CommandTerminal } from './lazy-terminal.ts'
export { isTypable } from './prompt.ts'
