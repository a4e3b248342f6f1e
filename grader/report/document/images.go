package document

import (
	"encoding/base64"
	"fmt"
	"html"
	"html/template"
	"net/url"
	"strings"
)

// Images gives a document its images.
type Images struct {
	// Read returns the file at a path that the text names, or nil.
	Read func(path string) []byte

	// Room is the number of bytes of images that still fit into the page. Each image that is shown reduces it.
	Room int
}

// at returns the image at an address in a document, or says why it isn't shown.
func (all *Images) at(destination, description string) template.HTML {
	address, err := url.Parse(destination)
	if err != nil {
		address = &url.URL{Path: destination} // as in "100%.png"
	}
	switch {
	case address.Scheme == "data": // some editors put the image into the text
		_, encoded, _ := strings.Cut(destination, ";base64,")
		file, _ := base64.StdEncoding.DecodeString(encoded) // Embed checks what it gets
		return all.Embed(file, "in the text", description)
	case address.Scheme != "" || address.Host != "":
		return leftOut(destination, description, "it isn't a file in the submission")
	}
	return all.Embed(all.Read(address.Path), destination, description)
}

// Embed returns a file as an image, or says why it isn't shown. A browser runs no script in an SVG file that it shows as
// an image, and loads nothing for it.
func (all *Images) Embed(file []byte, name, description string) template.HTML {
	switch {
	case len(file) == 0:
		return leftOut(name, description, "it is missing or too large")
	case imageType(file) == "":
		return leftOut(name, description, "it isn't a PNG, JPEG, GIF, WebP or SVG file")
	case len(file) > all.Room:
		return leftOut(name, description, "there is no room for it on this page")
	}
	all.Room -= len(file)
	return template.HTML(fmt.Sprintf(`<img alt="%s" src="data:%s;base64,%s">`,
		html.EscapeString(description), imageType(file), base64.StdEncoding.EncodeToString(file)))
}

func leftOut(name, description, why string) template.HTML {
	text := strings.TrimSpace(fmt.Sprintf("%s (the image %.200s isn't shown, because %s)", description, name, why))
	return template.HTML(`<span class="soft">` + html.EscapeString(text) + `</span>`)
}

// imageType returns the media type of an image that browsers can show, or "".
func imageType(file []byte) string {
	switch start := string(file[:min(len(file), 4096)]); {
	case strings.HasPrefix(start, "\x89PNG"):
		return "image/png"
	case strings.HasPrefix(start, "\xff\xd8\xff"):
		return "image/jpeg"
	case strings.HasPrefix(start, "GIF8"):
		return "image/gif"
	case strings.HasPrefix(start, "RIFF") && strings.Contains(start, "WEBP"):
		return "image/webp"
	case strings.Contains(start, "<svg"):
		return "image/svg+xml"
	}
	return ""
}
