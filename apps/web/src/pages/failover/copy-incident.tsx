import { useRouter } from '@tanstack/react-router';
import type { FailoverView } from '@vivarium/contract';
import { Copy } from 'lucide-react';
import { useFeedLineTexts } from '../../shared/activity/feed/feed-line.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { copyText } from '../../shared/ui/output/copy.ts';
import { linkTo } from './election-list.tsx';
import { useFailoverTexts } from './en.ts';
import type { ElectionStep } from './explanation.ts';
import { incidentMarkdown } from './incident-markdown.ts';
import { useOutageClients } from './use-outage-clients.ts';

interface CopyIncidentProps {
  readonly label: string;
  readonly view: FailoverView;
  readonly steps: readonly ElectionStep[];
  readonly laterOutageMs: number | null;
}

/** Copies the shown incident as Markdown. */
export function CopyIncident({ label, view, steps, laterOutageMs }: CopyIncidentProps) {
  const texts = useFeedLineTexts();
  const tFailover = useFailoverTexts();
  const router = useRouter();
  const { clients } = useOutageClients(view.summary);
  const copy = (): void => {
    if (clients === undefined) return;
    const link = new URL(router.buildLocation(linkTo(view.summary.id)).publicHref, location.href).href;
    const markdown = incidentMarkdown({ label, view, steps, laterOutageMs, clients, link }, texts, tFailover);
    void copyText(markdown, tFailover('markdown.copied'));
  };
  return (
    <Button disabled={clients === undefined} onClick={copy}>
      <Copy size={14} />
      {tFailover('markdown')}
    </Button>
  );
}
