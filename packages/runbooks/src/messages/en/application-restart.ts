export const applicationRestart = {
  'application-restart.title': 'Restart {{service}} of {{name}}',
  'application-restart.step': 'Restart {{service}}, and check that it keeps running',
  'application-restart.costs': '{{service}} is down while it restarts',
  'application-restart.only': 'Only {{service}} is restarted, with its present image and settings',
  'application-restart.no-service': '{{name}} has no container of the service {{service}}',
  'application-restart.steward': 'Steward does not restart its own containers. Use the console of the guest.',
  'application-restart.not-restarted': 'Docker has not restarted {{service}}',
  'application-restart.starting': '{{service}} is still starting',
  'application-restart.unhealthy': '{{service}} is still unhealthy. Diagnose shows its log.',
  'application-restart.restarting': '{{service}} keeps restarting. Diagnose shows its log.',
  'application-restart.exited': '{{service}} does not keep running. Diagnose shows its log.',
} as const
